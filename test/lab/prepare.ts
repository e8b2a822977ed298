import { debianOf, systemdImage } from './image.js'
import { ensureRequirements } from './requirements.js'

/**
 * Does the slow setup of a machine's first lab in advance: installs the required packages and builds the default host image.
 * It then builds the image of each Debian release that is given as an argument.
 */
const log = (line: string): void => console.error(`lab: ${line}`)
await ensureRequirements(log)
await systemdImage(log, debianOf())
for (const release of process.argv.slice(2)) await systemdImage(log, debianOf(release))
