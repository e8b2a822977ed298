import { homedir } from 'node:os'
import { resolve } from 'node:path'
import { pure } from 'tsplay'

/** Makes a controller path absolute, because the file modules reject relative paths. */
export const kubeControllerPath = pure((path: string, base: string = '.') =>
  resolve(base, path.replace(/^~(?=\/|$)/, homedir())),
)
