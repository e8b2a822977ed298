import { execFileSync } from 'node:child_process'
import { resolve } from 'node:path'

export const lastRelease = 'acbcdf00'

/** The commits in test/recorded/releases. Each archive is `git archive COMMIT playbooks roles ':!*.md'`. */
export const earlierReleases = [
  '21e45395',
  '198d1ad6',
  '768b2395',
  '2eb7145b',
  'd93b57fd',
  lastRelease,
] as const

export const hostRoles = [
  'api_vip',
  'cgroup_driver',
  'container_runtime',
  'firewall',
  'node_conformance',
  'node_prep',
  'preflight',
].map((role) => `roles/${role}`)

const archiveOf = (commit: string): string =>
  resolve(import.meta.dirname, `../recorded/releases/${commit}.tar.gz`)

export const rolesOfRelease = (commit: string): string[] =>
  execFileSync('tar', ['-tzf', archiveOf(commit)], { encoding: 'utf8' }).match(/(?<=^roles\/)\w+(?=\/$)/gm)!

/** Copies paths of an earlier release, such as `playbooks` or `roles/firewall`, into a project. Returns the project. */
export function copyFromRelease(commit: string, project: string, paths: readonly string[]): string {
  execFileSync('tar', ['-xzf', archiveOf(commit), '--no-same-owner', '-C', project, ...paths])
  return project
}
