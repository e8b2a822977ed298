import { pure } from 'tsplay'

/**
 * Returns the pending updates of a host, a report, and whether the host is due for patching.
 * @param lines the output of pending.sh
 * @param reason the reason why the host needs a reboot, or empty
 * @param isUnfinished whether an earlier run started to patch the host and did not finish
 */
export const kubePendingUpdates = pure((lines: readonly string[], reason: string, isUnfinished: boolean) => {
  const rowsOf = (kind: string) => lines.map((line) => line.split(' ')).filter(([first]) => first === kind)
  const names = rowsOf('update').map(([, name]) => name!)
  const held = rowsOf('any').filter(([, name]) => !names.includes(name!))
  const listOf = (rows: readonly string[][]) =>
    rows.map(([, name, version]) => `${name} ${version}`).join(', ')
  const report = [
    names.length > 0 ? `updates: ${listOf(rowsOf('update'))}` : 'no updates',
    ...(held.length > 0 ? [`held back: ${listOf(held)}`] : []),
    ...(reason === '' ? [] : [`needs a reboot: ${reason}`]),
  ]
  return { names, reason, report, due: names.length > 0 || reason !== '' || isUnfinished }
})
