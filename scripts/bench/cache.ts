import { homedir } from 'node:os'
import { join } from 'node:path'

/** Has the other tools and the builds of other commits. All checkouts share it. */
export const cacheFolder = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'tsplay-bench')
