/** Continues a text about a waiting container, if its message shows that the registry has refused too many pulls. */
export const pullLimitText = (message = ''): string =>
  /toomanyrequests|too many requests|pull rate limit/i.test(message)
    ? ', because the registry limits pulls: give the nodes a login or a mirror for it'
    : ''
