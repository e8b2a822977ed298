import { mkdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { Run } from '../engine/context.js'
import { type HostRun, setVariable } from '../engine/host/host.js'
import { constant } from '../expression/compiled.js'
import { parseJson } from '../expression/float.js'
import { ansibleFacts, isPlainFact } from '../expression/jinja/facts.js'
import { moduleFactName } from '../expression/jinja/module-facts.js'
import { toJson } from '../python/json.js'
import { replaceFile } from '../replace-file.js'
import type { FactCache } from './options/ansible-settings.js'

const prefix = moduleFactName('')

/**
 * Loads Ansible's `jsonfile` fact cache, in the format of ansible-core 2.19, into the hosts of a run.
 * @returns a function that saves the facts of each host whose facts have changed
 */
export function openFactCache(run: Run, cache: FactCache, isFlushed: boolean): () => void {
  const pathOf = ({ name }: HostRun): string =>
    join(cache.folder, `${cache.prefix}s1_${name.replaceAll('/', '_')}`)
  const forEachHost = (work: (host: HostRun) => void): void => {
    try {
      for (const host of run.hosts.values()) work(host)
    } catch (error) {
      // Do not show the message of JSON.parse, because it quotes the file's content.
      const reason = error instanceof SyntaxError ? 'a file is not valid JSON' : (error as Error).message
      run.emit({
        type: 'message',
        level: 'warning',
        text: `the fact cache ${cache.folder} cannot be used: ${reason}`,
      })
    }
  }
  const before = new Map<string, string>()
  forEachHost((host) => {
    mkdirSync(cache.folder, { recursive: true })
    if (isFlushed) rmSync(pathOf(host), { force: true })
    for (const [name, value] of Object.entries(readFacts(pathOf(host), cache.timeoutSeconds)))
      setVariable(host, moduleFactName(name), constant(value))
    before.set(host.name, toJson(factsOf(host)))
  })
  return () =>
    forEachHost((host) => {
      const [path, payload] = [pathOf(host), toJson(factsOf(host))]
      if (payload === (before.get(host.name) ?? '{}')) return
      replaceFile(path, JSON.stringify({ __payload__: payload }), { keepsAccess: false, isDurable: false })
    })
}

function readFacts(path: string, timeoutSeconds: number): object {
  const written = statSync(path, { throwIfNoEntry: false })?.mtimeMs
  if (written === undefined || (timeoutSeconds > 0 && Date.now() - written > timeoutSeconds * 1000)) return {}
  // Ansible wraps values to record their origin, so unwrap them.
  return parseJson(JSON.parse(readFileSync(path, 'utf8')).__payload__, (value) =>
    value?.__ansible_type ? value.value : value,
  ) as object
}

function factsOf({ variables, facts }: HostRun): object {
  const gathered = Object.entries(facts ? ansibleFacts(facts) : {})
  return Object.fromEntries([
    ...[...variables]
      .filter(([name]) => name.startsWith(prefix))
      .map(([name, { value }]) => [
        name.slice(prefix.length),
        value.constant?.exact ?? value.constant?.value,
      ]),
    ...gathered.map(([name, value]) => [isPlainFact(name) ? name : `ansible_${name}`, value]),
  ])
}
