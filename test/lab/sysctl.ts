import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { MACHINE_DIR } from './paths.js'

/**
 * The minimum sysctl values while a lab is running. Hosts route their traffic through this machine, and all their systemd
 * instances share one inotify limit, whose default of 128 is exhausted by about 15 hosts.
 */
const LEAST = { 'net.ipv4.ip_forward': 1, 'fs.inotify.max_user_instances': 4096 } as const

const BEFORE = join(MACHINE_DIR, 'sysctl')

const fileOf = (name: string): string => join('/proc/sys', name.replaceAll('.', '/'))

/** Raises sysctls that are too low and saves their previous values. The caller must hold the machine lock. */
export const raiseSysctls = (): void => {
  mkdirSync(BEFORE, { recursive: true })
  for (const [name, least] of Object.entries(LEAST)) {
    const value = readFileSync(fileOf(name), 'utf8')
    if (Number(value) >= least) continue
    writeFileSync(join(BEFORE, name), value)
    writeFileSync(fileOf(name), `${least}`)
  }
}

/** Restores the values from before the first lab started. The caller must hold the machine lock. */
export const restoreSysctls = (): void => {
  if (!existsSync(BEFORE)) return
  for (const name of readdirSync(BEFORE)) {
    writeFileSync(fileOf(name), readFileSync(join(BEFORE, name), 'utf8'))
    rmSync(join(BEFORE, name))
  }
  rmSync(BEFORE, { recursive: true })
}
