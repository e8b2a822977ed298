import { pure } from 'tsplay'

/**
 * The updates of a host, and whether it needs a turn.
 * @param lines the output of pending.sh
 * @param reason why it must reboot, or empty
 * @param isUnfinished an earlier run has begun its turn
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
  return { names, report, due: names.length > 0 || reason !== '' || isUnfinished }
})
