import { execFileSync } from 'node:child_process'
import { resolve } from 'node:path'

export const lastRelease = '2eb7145b'

/** The commits in test/recorded/releases. Each archive is `git archive COMMIT playbooks roles ':!*.md'`. */
export const earlierReleases = ['21e45395', '198d1ad6', '768b2395', lastRelease] as const

export const hostRoles = [
  'api_vip',
  'cgroup_driver',
  'container_runtime',
  'firewall',
  'node_prep',
  'preflight',
].map((role) => `roles/${role}`)

/** Copies paths of an earlier release, such as `playbooks` or `roles/firewall`, into a project. Returns the project. */
export function copyFromRelease(commit: string, project: string, paths: readonly string[]): string {
  const archive = resolve(import.meta.dirname, `../recorded/releases/${commit}.tar.gz`)
  execFileSync('tar', ['-xzf', archive, '--no-same-owner', '-C', project, ...paths])
  return project
}
