/** Archives the roles and playbooks of HEAD, and adds its public names to those of the earlier releases. */
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { readSources, root } from '../roles/sources.js'
import { publicNames } from './public-names.js'

const git = (...args: string[]): string => execFileSync('git', args, { cwd: root, encoding: 'utf8' }).trim()

if (git('status', '--porcelain', 'runner', 'roles', 'playbooks') !== '')
  throw new Error('the tree differs from HEAD: check out the commit of the release')
const commit = git('rev-parse', '--short=8', 'HEAD')
git('archive', `--output=test/recorded/releases/${commit}.tar.gz`, 'HEAD', 'playbooks', 'roles', ':!*.md')

const path = `${root}/test/recorded/compatibility/public-interface.json`
const names: Record<string, string[]> = JSON.parse(readFileSync(path, 'utf8'))
for (const [kind, entries] of Object.entries({ ...publicNames(readSources()), releases: [commit] }))
  names[kind] = [...new Set([...(names[kind] ?? []), ...entries])].sort()
writeFileSync(path, `${JSON.stringify(names, null, 2)}\n`)
console.log(`Now set lastRelease in test/support/releases.ts to ${commit}.`)
