import { resolve } from 'node:path'
import { pure } from 'tsplay'

/** The modules for files refuse a relative path. It starts in the current directory. */
export const k3sKubeconfigPath = pure((path: string) => (path.startsWith('~/') ? path : resolve(path)))
