/** How long a server may hold back its reply after a banner. Tailscale SSH waits this long for an approval. */
export const approvalTimeoutMs = 30 * 60_000
/** sshd replies right after its banner. A longer pause means that the server waits for the user. */
const showBannerAfterMs = 1000

/** The time limit of a login. It does not count the time in which the login waits for the user. */
export interface LoginTimer {
  /** Starts the connect timeout again. */
  start(): void
  stop(): void
  /** The server sent a banner. Until its next reply, the limit is `approvalTimeoutMs`. */
  onBanner(text: string): void
  onReply(): void
  readonly awaitsApproval: boolean
}

/** Starts the timer. `show` receives the banners of a server that does not reply. */
export function loginTimer(timeoutMs: number, fire: () => void, show: (banner: string) => void): LoginTimer {
  let limit = setTimeout(fire, timeoutMs)
  let notice: NodeJS.Timeout | undefined
  let awaitsApproval = false
  let unshown = ''
  const stop = (): void => {
    clearTimeout(limit)
    clearTimeout(notice)
    awaitsApproval = false
    unshown = ''
  }
  const start = (): void => {
    stop()
    limit = setTimeout(fire, timeoutMs)
  }
  const showBanner = (): void => {
    show(unshown)
    unshown = ''
  }
  return {
    start,
    stop,
    onBanner(text) {
      if (!awaitsApproval) {
        stop()
        awaitsApproval = true
        limit = setTimeout(fire, approvalTimeoutMs)
      }
      if (unshown === '') notice = setTimeout(showBanner, showBannerAfterMs)
      unshown = appendBanner(unshown, text)
    },
    onReply() {
      if (awaitsApproval) start()
    },
    get awaitsApproval() {
      return awaitsApproval
    },
  }
}

const maxBannerLength = 1000

/** Joins banners into one line. Of a long text, it keeps the end, because a legal notice comes before a reason or a URL. */
export function appendBanner(before: string, text: string): string {
  const line = `${before} ${text}`.replace(/\s+/g, ' ').trim()
  return line.length > maxBannerLength ? `…${line.slice(-maxBannerLength)}` : line
}
