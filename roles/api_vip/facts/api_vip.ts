import { defineFacts } from 'tsplay'

/** `facts.api_vip`: whether the role has configured this host. */
export const apiVip = defineFacts({
  script: 'say api_vip; [ ! -e /etc/haproxy/tsplay-api.cfg ] || echo installed',
  parse: ({ first }) => first('api_vip') !== null,
})
