import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { stringify } from 'yaml'
import { runOrThrow } from '../../lab/run.js'
import type { Cluster } from '../driver/cluster.js'
import { readCluster } from '../driver/inventory.js'
import type { Steps } from './hosts.js'
import { runWith } from './hosts.js'

/** Simulates machines with `terraform_data`, the only resource that needs no provider. */
const configuration = `variable "machines" { type = map(object({ address = string, group = string })) }

resource "terraform_data" "machine" {
  for_each = var.machines
  input    = each.value
}

locals {
  groups = { for group in ["server", "blue", "green"] : group => {
    hosts = { for name, vm in terraform_data.machine : name => { ansible_host = vm.output.address } if vm.output.group == group }
  } }
}

output "inventory" {
  value = {
    server = local.groups.server
    agent = { children = {
      web = { children = { blue = local.groups.blue, green = local.groups.green }, vars = { cluster_node_labels = { pool = "web" } } }
    } }
  }
}

output "password" {
  value     = "not-for-the-inventory"
  sensitive = true
}
`

/** The options that select the inventory files written by `applyMachines` and `writeSettings`. */
export const sources = ['-i', 'hosts.json', '-i', 'settings.yaml']

const tofu = (cluster: Cluster, ...words: string[]) => runOrThrow('tofu', words, { cwd: cluster.dir })

/** Runs OpenTofu to assign lab hosts to the server, blue and green groups, and saves its output as hosts.json. */
export async function applyMachines(
  cluster: Cluster,
  groups: Readonly<Record<string, readonly string[]>>,
): Promise<void> {
  const machines = Object.entries(groups).flatMap(([group, hosts]) =>
    hosts.map((host) => [host, { group, address: cluster.addressOf(host) }]),
  )
  writeFileSync(join(cluster.dir, 'main.tf'), configuration)
  await tofu(cluster, 'init')
  await tofu(
    cluster,
    'apply',
    '-auto-approve',
    `-var=machines=${JSON.stringify(Object.fromEntries(machines))}`,
  )
  writeFileSync(join(cluster.dir, 'hosts.json'), await tofu(cluster, 'output', '-json'))
}

/** Writes the variables of the lab's inventory to settings.yaml, without the hosts. */
export function writeSettings(cluster: Cluster, more: Readonly<Record<string, unknown>> = {}): void {
  const vars = { ...readCluster(cluster.lab.inventoryPath).vars, ...more }
  writeFileSync(join(cluster.dir, 'settings.yaml'), stringify({ all: { vars } }, { version: '1.1' }))
}

export const terraform: Steps = {
  /** Checks that the JSON output, the state file and an inventory script all work as an inventory. */
  async read(cluster) {
    await applyMachines(cluster, { server: ['server-1'], blue: ['agent-1'] })
    writeSettings(cluster)
    writeFileSync(join(cluster.dir, 'live'), '#!/bin/sh\nexec tofu output -json\n', { mode: 0o755 })
    writeFileSync(join(cluster.dir, 'pulled'), await tofu(cluster, 'state', 'pull'))
    for (const source of ['hosts.json', 'terraform.tfstate', 'pulled', 'live']) {
      const inventory = ['-i', source, '-i', 'settings.yaml']
      const listed = await runWith(cluster, 0, 'inventory', '--list', ...inventory)
      const { server, blue, _meta } = JSON.parse(listed)
      assert.deepEqual([server.hosts, blue.hosts], [['server-1'], ['agent-1']])
      assert.deepEqual(_meta.hostvars['agent-1'].cluster_node_labels, { pool: 'web' })
      assert.doesNotMatch(listed, /not-for-the-inventory/)
      assert.match(
        await runWith(cluster, 0, 'adhoc', 'web', ...inventory, '-a', 'uname -sn'),
        /Linux agent-1/,
      )
    }
  },

  /** Checks that unsupported OpenTofu formats and an output without hosts are rejected with an explanation. */
  async refusals(cluster) {
    const expectRefusal = async (reason: RegExp, text: string) => {
      writeFileSync(join(cluster.dir, 'other.json'), text)
      assert.match(await runWith(cluster, 1, 'inventory', '--list', '-i', 'other.json'), reason)
    }
    await expectRefusal(/`show -json` is not read/, await tofu(cluster, 'show', '-json'))
    await applyMachines(cluster, {})
    await expectRefusal(/no hosts in an output named inventory/, await tofu(cluster, 'output', '-json'))
  },
}
