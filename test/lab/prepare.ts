import { debianOf, systemdImage } from './image.js'
import { ensureRequirements } from './requirements.js'

/**
 * Does the slow setup of a machine's first lab in advance: installs the required packages and builds the default host image.
 * It then builds the Debian 13 image, which later tests need.
 */
const log = (line: string): void => console.error(`lab: ${line}`)
await ensureRequirements(log)
await systemdImage(log, debianOf())
await systemdImage(log, 13)
