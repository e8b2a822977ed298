import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { MACHINE_DIR } from './paths.js'

/**
 * The minimum sysctl values while a lab is running. Hosts route their traffic through this machine, and all their systemd
 * instances share one inotify limit, whose default of 128 is exhausted by about 15 hosts. With less than 8192, node_prep
 * would raise that limit for the whole machine.
 */
const MINIMUMS = { 'net.ipv4.ip_forward': 1, 'fs.inotify.max_user_instances': 8192 } as const

const SAVED_DIR = join(MACHINE_DIR, 'sysctl')

const fileOf = (name: string): string => join('/proc/sys', name.replaceAll('.', '/'))

/** Raises sysctls that are too low and saves their previous values. The caller must hold the machine lock. */
export const raiseSysctls = (): void => {
  mkdirSync(SAVED_DIR, { recursive: true })
  for (const [name, minimum] of Object.entries(MINIMUMS)) {
    const value = readFileSync(fileOf(name), 'utf8')
    if (Number(value) >= minimum) continue
    if (!existsSync(join(SAVED_DIR, name))) writeFileSync(join(SAVED_DIR, name), value)
    writeFileSync(fileOf(name), `${minimum}`)
  }
}

/** Restores the values from before the first lab started. The caller must hold the machine lock. */
export const restoreSysctls = (): void => {
  if (!existsSync(SAVED_DIR)) return
  for (const name of readdirSync(SAVED_DIR)) {
    writeFileSync(fileOf(name), readFileSync(join(SAVED_DIR, name), 'utf8'))
    rmSync(join(SAVED_DIR, name))
  }
  rmSync(SAVED_DIR, { recursive: true })
}
