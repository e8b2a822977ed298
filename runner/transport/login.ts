import { userInfo } from 'node:os'

/** Returns the user name on the controller. In a container, the uid may have no entry in /etc/passwd. */
export function loginName(): string {
  try {
    return userInfo().username
  } catch {
    return process.env.USER || process.env.LOGNAME || String(process.getuid?.())
  }
}
