/** The drop-in of tsplay for the service nftables. */
export const dropInPath = '/etc/systemd/system/nftables.service.d/zz-tsplay-k3s.conf'

/**
 * Renders the drop-in, which wraps the service's own commands in `keep.sh`. systemd can only append commands, so it repeats them.
 * @param unit the output of `systemctl cat nftables`
 * @param keep returns the command for an action of `keep.sh`
 */
export function nftablesDropIn(unit: string, keep: (action: 'save' | 'restore') => string): string {
  const own = unit.split(/^(?=# \/)/m).filter((file) => !file.startsWith(`# ${dropInPath}`))
  const lines = own.join('').replaceAll('\\\n', ' ').split('\n')
  const commandsOf = (key: string): string[] => {
    const all = lines.filter((line) => line.startsWith(`${key}=`)).map((line) => line.trim())
    return all.slice(all.lastIndexOf(`${key}=`) + 1)
  }
  const savedBefore = (key: string) => [`${key}=`, `${key}=-${keep('save')}`, ...commandsOf(key)]
  const reload =
    commandsOf('ExecReload').length > 0
      ? [...savedBefore('ExecReload'), `ExecReload=-${keep('restore')}`]
      : []
  return [
    '# Kept by tsplay: the iptables rules of the cluster survive a reload and a restart.',
    '[Service]',
    `ExecStartPost=-${keep('restore')}`,
    ...reload,
    ...savedBefore('ExecStop'),
    '',
  ].join('\n')
}
