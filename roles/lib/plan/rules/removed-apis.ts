import { hostList } from 'tsplay/kit'
import { minorOf, oldestFirst, type Release } from '../../cluster/releases.js'
import { startTimeOf } from '../../kubernetes/api/metrics.js'
import { changesOf, type Request } from '../../state/request.js'
import type { Cluster } from '../cluster.js'

/** Returns the release to which servers move, if it is of a later minor. */
export function nextMinor({ specOf }: Cluster, request: Request): Release | undefined {
  const releases = changesOf(request).flatMap(({ host, release }) =>
    release?.from && specOf(host)?.server && minorOf(release.to) > minorOf(release.from) ? release.to : [],
  )
  return oldestFirst(releases).at(-1)
}

function removedApis(metrics: string, release: Release): string[] {
  const apis = [...metrics.matchAll(/^apiserver_requested_deprecated_apis\{(.*)\} 1$/gm)].flatMap(
    ([, text]) => {
      const labels = Object.fromEntries(
        [...text!.matchAll(/(\w+)="([^"]*)"/g)].map((match) => match.slice(1)),
      )
      const { group, version, resource, removed_release: removed } = labels
      return removed && minorOf(removed) <= minorOf(release)
        ? `${resource} of ${group ? `${group}/` : ''}${version}`
        : []
    },
  )
  return [...new Set(apis)]
}

/** Warns of the requested APIs that an upgrade removes. Each API server counts its own requests, since its start. */
export function apiWarnings(cluster: Cluster, request: Request): string[] {
  const release = nextMinor(cluster, request)
  if (release === undefined) return []
  const unread: string[] = []
  const witnesses = new Map<string, string[]>()
  for (const { host, text } of cluster.state.metrics ?? []) {
    const start = startTimeOf(text)
    const since = start
      ? `${new Date(start * 1000).toISOString().slice(0, 16).replace('T', ' ')} UTC`
      : 'its start'
    if (text === '') unread.push(host)
    for (const api of removedApis(text, release))
      witnesses.set(api, [...(witnesses.get(api) ?? []), `${host} since ${since}`])
  }
  return [
    ...[...witnesses].map(
      ([api, servers]) =>
        `${release} removes ${api}, which a client has requested (counted by ${hostList(servers, { isOrdered: true })}): update that client first`,
    ),
    ...unread.map(
      (host) => `the metrics of ${host} cannot be read, so clients may use APIs that ${release} removes`,
    ),
  ]
}
