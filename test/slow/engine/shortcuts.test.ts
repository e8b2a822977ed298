import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { expect, it, onTestFinished } from 'vitest'
import { run } from '../../../runner/index.js'
import { createTransport } from '../../../runner/transport/index.js'
import type { Connection } from '../../../runner/transport/transport.js'
import { openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { targetOf } from '../../lab/transport/hosts.js'
import { temporaryFolder } from '../../support/playbook.js'
import { runs } from '../../support/properties.js'
import { playbooks } from './generated-playbooks.js'

const lab = openLab(ourLabDir())
const root = '/run/tsplay-shortcuts'
const targets = ['agent-1', 'agent-2'].map((name) => targetOf(lab, name, { user: 'root' }))
const inventory = {
  all: {
    hosts: {
      a: { ansible_host: targets[0]!.address, other: 'b' },
      b: { ansible_host: targets[1]!.address, other: 'a' },
    },
    vars: {
      root,
      ansible_user: 'root',
      ansible_ssh_private_key_file: `${lab.dir}/id_ed25519`,
      ansible_ssh_common_args: `-F none -o UserKnownHostsFile=${lab.dir}/known_hosts`,
    },
  },
}

const prepare = `rm -rf ${root}; mkdir ${root}; cd ${root}; echo red >one; ln -s one link`
const snapshot = `cd ${root}; find . -printf '%p %y %m %l\\n' | sort; grep -rn '' . | sort; rm -rf ${root}`

/** Runs a playbook and returns its task statuses and the resulting files on the hosts and the controller. */
async function observe(
  playbook: object[],
  options: { prefetch: boolean; forks: number },
  hosts: Connection[],
) {
  const onHosts = (body: string) =>
    Promise.all(
      hosts.map(async (host) => {
        const outcome = await host.run({ body })
        if (outcome.kind !== 'exited' || outcome.code !== 0) throw new Error(`${body} failed`)
        return String(outcome.stdout)
      }),
    )
  await onHosts(prepare)
  const cwd = temporaryFolder({ 'text.j2': '{{ text }}\n', 'a-x': 'old', 'b-x': 'old' })
  const unreachableHosts: string[] = []
  const statuses: Record<string, string[]> = { a: [], b: [] }
  const { exitCode, stats } = await run({
    cwd,
    playbook,
    inventory,
    ...options,
    onEvent(event) {
      if (event.type !== 'host_finished') return
      const { host, items, status } = event.result
      if (status === 'unreachable') unreachableHosts.push(`${host}: ${items.at(-1)?.message}`)
      statuses[host]!.push(
        `${event.task.id} ${event.task.module}: ${items.map(({ status, says }) => [status, says])}`,
      )
    },
  })
  expect([0, 2], unreachableHosts.join()).toContain(exitCode)
  const local = readdirSync(cwd).map((name) => [name, readFileSync(join(cwd, name), 'utf8')])
  return { exitCode, stats, statuses, local, remote: await onHosts(snapshot) }
}

const count = runs(25)

it(`gives the same results with and without shortcuts for ${count} generated playbooks`, {
  timeout: count * 20_000,
}, async () => {
  const hosts = await Promise.all(targets.map((target) => createTransport().connect(target)))
  onTestFinished(async () => void (await Promise.all(hosts.map((host) => host.close()))))
  // With one fork, there are more hosts than forks.
  const property = fc.property(playbooks, fc.constantFrom(1, 50), async (playbook, forks) => {
    const observed = (prefetch: boolean) => observe(playbook, { prefetch, forks }, hosts)
    expect(await observed(true)).toEqual(await observed(false))
  })
  // Shrinking would take hundreds of runs.
  await fc.assert(property, { numRuns: count, endOnFailure: true })
})
