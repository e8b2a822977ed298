import { z } from 'tsplay'
import { shellScript, text } from 'tsplay/kit'
import { list, onFailure } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { apiArgs, clientFor, defineReader } from 'tsplay/roles/lib/kubernetes/api/module.js'
import type { Client } from 'tsplay/roles/lib/kubernetes/client.js'
import { poll } from 'tsplay/roles/lib/kubernetes/readiness.js'

/** New clusters log this too, so it only decides whether to compare. */
const logScript = shellScript(
  'k3s-cache-log',
  'probe',
  ['unit'],
  `{ journalctl -q -u "$unit" --since=-30min -n 5000 -o cat --no-pager || tail -n 5000 "/var/log/$unit.log"; } 2>/dev/null |
  grep -q 'Too large resource version'`,
)

async function versionsOf(client: Client, isCached: boolean): Promise<string> {
  const fields = ['metadata.uid', 'metadata.resourceVersion']
  const secrets = await list(client, 'secrets', { namespace: 'kube-system', fields, isCached })
  return secrets
    .map(({ metadata }) => `${metadata.uid} ${metadata.resourceVersion}`)
    .sort()
    .join()
}

/** Whether the cache keeps its content for three seconds, while the datastore has another. */
async function isStalled(client: Client): Promise<boolean> {
  const cached = await versionsOf(client, true)
  const wait = { wait_timeout: 3, wait_sleep: 3 }
  const isCached = (versions: string): boolean => versions === cached
  const stored = await poll(client.host, wait, () => versionsOf(client, false), isCached)
  return !isCached(stored) && isCached(await versionsOf(client, true))
}

export const k3sStalledCache = defineReader({
  name: 'k3s_stalled_cache',
  doc: {
    summary: 'Compare the cache of Secrets of an API server with the datastore',
    description:
      'Runs on a server. Returns `stalled`, which is false if they cannot be compared. Returns no Secret, and changes nothing.',
    examples: ['- k3s_stalled_cache: { unit: k3s, kubectl: <%= kube_kubectl %> }\n  register: cache'],
  },
  args: z.strictObject({ unit: text.describe('The service of k3s.'), ...apiArgs }),
  async probe(host, args) {
    const isLogged = (await host.run(logScript({ unit: args.unit }))).code === 0
    return { stalled: isLogged && (await isStalled(clientFor(host, args)).catch(onFailure(() => false))) }
  },
})
