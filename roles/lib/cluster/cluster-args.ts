import { z } from 'tsplay'
import { bool, int, name, text } from 'tsplay/kit'
import { type ClusterView, type InventoryHost, type ServerAnswer, viewCluster } from './cluster-view.js'
import { halfways } from './types.js'

const node = z.looseObject({
  name,
  cordoned: bool,
  ready: bool,
  voter: bool,
  server: bool,
  etcd: bool,
  version: text.nullable(),
  addresses: z.array(text),
  machine: text.nullish(),
})
const identity = z.strictObject({
  node: text,
  machine: text.nullable(),
  joined: bool,
  halfway: z.enum(halfways).optional(),
})
const agentless = z.looseObject({ name, address: text, learner: bool, healthy: bool })

export const answersArgument = z
  .array(z.looseObject({ host: name, nodes: z.array(node), agentless: z.array(agentless) }))
  .describe('The nodes and etcd members, from each server that answered, with its `host`.')

export const hostsArgument = z
  .array(
    z.strictObject({
      name,
      server: bool,
      agent: bool,
      addresses: z.array(text),
      identity: identity.nullish(),
    }),
  )
  .describe('The servers and agents of the inventory.')

export const groupsArgument = z.record(z.string(), z.array(text)).describe('The groups of the inventory.')

export const sizesArgument = z
  .array(z.strictObject({ pool: name, size: int }).transform(({ pool, size }) => [pool, size] as const))
  .default([])
  .describe('The entries of `cluster_pool_sizes`.')

export const errorsArgument = z
  .record(z.string(), text)
  .default({})
  .describe('The errors of servers that did not answer, by host.')

/** Builds the cluster view from module arguments. */
export const viewOf = (
  answers: readonly (ServerAnswer & { readonly host: string })[],
  hosts: readonly InventoryHost[],
): ClusterView => viewCluster(new Map(answers.map((answer) => [answer.host, answer])), hosts)
