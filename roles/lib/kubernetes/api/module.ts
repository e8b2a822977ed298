import { defineModule, type ProbeHost, z } from 'tsplay'
import { independentReads, type ResultFields, seconds } from 'tsplay/kit'
import { kubectl, kubectlLine } from '../args.js'
import type { Client } from '../client.js'
import { type Resource, resources } from './kinds.js'

/** The arguments of every module that calls the API on a server. */
export const apiArgs = {
  kubectl,
  timeout: seconds.default(30).describe('Time limit of each request, in seconds.'),
}

export const resourceArg = z.enum(Object.keys(resources) as [Resource, ...Resource[]])

export const clientFor = (host: ProbeHost, args: { kubectl: string; timeout: number }): Client => ({
  host,
  kubectl: kubectlLine(args.kubectl),
  timeout: args.timeout,
})

/** Returns a client whose reads run at the same time. Each takes another shell on the host. */
export const concurrent = (client: Client): Client => ({ ...client, host: independentReads(client.host) })

type Definition<A, Fields> = Parameters<typeof defineModule<A, Fields, undefined>>[0]

/** Declares a module that changes nothing, and returns what its probe has found. */
export const defineReader = <A, Fields extends ResultFields>(
  reader: Pick<Definition<A, Fields>, 'name' | 'doc' | 'args' | 'probe' | 'canPrefetch' | 'canOverlap'>,
) =>
  defineModule<A, Fields, undefined, Partial<Fields>, Fields>({
    ...reader,
    neverChanges: true,
    diff: () => undefined,
    apply: async () => ({}),
    result: (_args, found) => found,
  })
