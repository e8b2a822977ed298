/** Shows the problems and messages of tasks to an operator, who does not know the tasks. */
import type { HostTaskResult, ItemResult, Row, ShownProblem } from '../events.js'
import { hostList } from '../host-ranges.js'
import { isFailure, messageLines } from './format.js'
import { indented, problemRows } from './rows.js'

/** Whether problems explain each failed item of a result. */
export const isForeseen = ({ items }: HostTaskResult): boolean =>
  items.some(isFailure) && items.filter(isFailure).every(({ problems }) => problems?.length)

/** Returns equal values of several hosts once, each with the label of its hosts. */
function byHosts<T>(
  results: readonly HostTaskResult[],
  valuesOf: (item: ItemResult) => readonly T[] | undefined,
): [T, string[]][] {
  // Hosts finish in any order.
  const all = results
    .toSorted((a, b) => (a.host < b.host ? -1 : 1))
    .flatMap(({ host, delegate, once, items }) =>
      items.flatMap((item) => {
        const isConnection = item.status === 'unreachable' || item.status === 'locked'
        const hosts = isConnection ? [delegate ?? host] : once ? [] : [host]
        return (valuesOf(item) ?? []).map((value) => ({ value, hosts }))
      }),
    )
  return [...Map.groupBy(all, ({ value }) => JSON.stringify(value)).values()].map((same) => [
    same[0]!.value,
    [...new Set(same.flatMap(({ hosts }) => hosts))],
  ])
}

const labelOf = (level: string, hosts: readonly string[]): string =>
  `${level}${hosts.length > 0 ? ` on ${hostList(hosts, { isWhole: true })}` : ''}: `

/** More causes with the same remedies are only counted. */
const maxCauses = 5

/** Lists the causes that have the same remedies above one copy of these. Each place has one frame. */
function groupedRows(level: string, problems: readonly [ShownProblem, string[]][]): Row[] {
  const framed = new Set<string | undefined>()
  return [...Map.groupBy(problems, ([{ remedies }]) => JSON.stringify(remedies)).values()].flatMap((same) => {
    const [{ remedies }] = same[0]!
    const others =
      remedies.length > 0 && same.every(([, hosts]) => hosts.length > 0) ? same.slice(maxCauses) : []
    const rest: [ShownProblem, string[]] = [
      { cause: 'likewise (-v shows each)', remedies },
      [...new Set(others.flatMap(([, hosts]) => hosts))],
    ]
    const shown = others.length > 1 ? [...same.slice(0, maxCauses), rest] : same
    const lastOfPlace = new Map(shown.map(([problem], at) => [problem.at, at]))
    return shown.flatMap(([{ frame, ...problem }, hosts], at) => {
      const hasFrame = frame !== undefined && lastOfPlace.get(problem.at) === at && !framed.has(problem.at)
      if (hasFrame) framed.add(problem.at)
      return problemRows(
        { ...problem, ...(hasFrame && { frame }), remedies: at === shown.length - 1 ? remedies : [] },
        labelOf(level, problem.at ? [] : hosts),
      )
    })
  })
}

export const errorRows = (results: readonly HostTaskResult[]): Row[] =>
  groupedRows(
    'error',
    byHosts(results, ({ problems }) => problems),
  )

/** Lists the messages and warnings, except those that the user has read in the plan. */
export function messageRows(results: readonly HostTaskResult[], isKnown: (text: string) => boolean): Row[] {
  const messages = byHosts(results, (item) => [messageLines(item)])
    .filter(([lines]) => !lines.every(isKnown))
    .flatMap(([lines, hosts]): Row[] => {
      // Columns and indented lines keep their layout.
      const rows = lines.map((text) => ({ text, isVerbatim: text.includes('  ') }))
      if (hosts.length === 0) return rows
      return rows.length === 1
        ? [{ text: `${hostList(hosts)}: ${lines[0]}` }]
        : [{ text: `${hostList(hosts)}:` }, ...indented(rows)]
    })
  const warnings = byHosts(results, (item) => item.warnings?.filter(({ cause }) => !isKnown(cause)))
  return [...messages, ...groupedRows('warning', warnings)]
}
