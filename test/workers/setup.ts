import { inject } from 'vitest'
import { cacheShippedHashes, useBuild } from './shipped.js'

// Runs before each test file. Vitest restores spies after a file, and some tests clear the tables of the build.
cacheShippedHashes()
const build = process.env.TSPLAY_BUILT === '1' ? 'dist/runner' : inject('labBuild')
if (build) useBuild(build)
