/** Finds the hosts that a run has left in the middle of a change, from the records that the changes keep. */
import type { HostFiles } from '../cluster/host-files.js'
import type { Halfway } from '../cluster/types.js'

/** Returns a script that prints `lacks enabled` if none of these services starts at boot. A removal disables the service first. */
export const lacksEnabled = (...units: readonly string[]): string => {
  const links = units.flatMap((unit) => [
    `/etc/systemd/system/multi-user.target.wants/${unit}.service`,
    `/etc/runlevels/default/${unit}`,
  ])
  return `${links.map((link) => `[ -e ${link} ]`).join(' || ')} || echo 'lacks enabled'`
}

/** Returns a script that prints `stage WORD`, unless the node was Ready after the last start by tsplay. */
export const printStage = (loadedFile: string): string =>
  `stage=; { read -r _ && read -r stage; } 2>/dev/null <${loadedFile}; [ "$stage" = ready ] || echo "stage \${stage:-none}"`

const asField = (halfway: Halfway | false): { halfway?: Halfway } => (halfway ? { halfway } : {})

export function k3sHalfway({ values }: HostFiles, isManaged: boolean): { halfway?: Halfway } {
  const has = (name: string) => values('exists').some((path) => path.endsWith(`/${name}`))
  if (has('.tsplay-reset')) return { halfway: 'removal' }
  if (has('.tsplay-left')) return { halfway: 'upgrade' }
  const [stage] = values('stage')
  if (!isManaged) return {}
  if (stage !== undefined) return { halfway: stage === 'restore' ? 'restore' : 'start' }
  return asField(values('lacks').includes('enabled') && 'removal')
}

export function kubeadmHalfway({ values }: HostFiles): { halfway?: Halfway } {
  const [begun] = values('begun')
  if (begun === 'init' || begun === 'join') return { halfway: 'start' }
  return asField(values('joined').length > 0 && values('lacks').includes('enabled') && 'removal')
}
