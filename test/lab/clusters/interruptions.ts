import type { CommandName } from '../../real/interruptions/commands.js'
import { interrupt, type Settings, settingsOf } from '../../real/interruptions/generator.js'
import { LossyCluster } from '../../real/losses/cluster.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { program } from '../program.js'
import { root } from '../roles/play.js'

const lab = openLab(ourLabDir())

/** Interrupts a command on the stand-in, and resets the hosts afterwards. */
export async function interruptInLab(name: CommandName, defaults: Partial<Settings> = {}): Promise<void> {
  const cluster = new LossyCluster(lab, { root, program })
  if (name === 'sources') cluster.firewall = 'nftables'
  try {
    await interrupt(cluster, name, settingsOf(defaults))
  } finally {
    await Promise.all(cluster.hosts.map((host) => lab.fresh(host)))
  }
}
