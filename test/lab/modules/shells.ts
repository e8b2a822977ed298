import { copyFileSync, existsSync } from 'node:fs'
import { join } from 'node:path'
import { isSlow } from '../../slow.js'
import type { Lab } from '../lab.js'
import { connectLabHost, type LabModuleHost } from './hosts.js'

/** The /bin/sh of Debian, Red Hat and busybox systems. */
export const shellNames = ['dash', 'bash', 'busybox'] as const

/** The shells for slow tests: all of them with TSPLAY_SLOW=1, otherwise only dash. */
export const slowTestShells = isSlow ? shellNames : shellNames.slice(0, 1)

/** Sets /bin/sh on a lab host and opens a new connection, since an existing one keeps running the old shell. */
export async function connectWithShell(
  lab: Lab,
  name: string,
  shell: (typeof shellNames)[number],
  asRoot = true,
): Promise<LabModuleHost> {
  const { root } = lab.hosts.find((host) => host.name === name)!
  const busybox = join(root, 'usr/bin/busybox')
  if (!existsSync(busybox)) copyFileSync('/usr/bin/busybox', busybox)
  await lab.exec(name, `sudo ln -sf ${shell} /bin/sh`)
  return connectLabHost(lab, name, asRoot)
}
