import { reason } from '../core/log.js'
import { Unavailable } from './kv.js'

/** An etcd key and its value. `mod` is the revision of the last write, as a string because it may exceed 2^53. */
export interface KeyValue {
  key: string
  value: string
  mod: string
}

/** A write. If `ifMod` is set, the key's last revision must equal it; `0` means that the key must not exist. */
export interface PutRequest {
  key: string
  value: string
  /** A lease ID. The key is deleted when the lease expires. */
  lease?: string
  ifMod?: string
}

/** A client for the JSON gateway of an external etcd (https://etcd.io/docs/v3.4/dev-guide/api_grpc_gateway/). */
export interface Gateway {
  /** Returns all keys that start with a prefix. @throws Unavailable */
  list(prefix: string): Promise<KeyValue[]>
  /** Writes a key, and returns whether the condition was met. @throws Unavailable */
  put(put: PutRequest): Promise<boolean>
  /** Creates a lease with the given TTL, and returns its ID. @throws Unavailable */
  grant(seconds: number): Promise<string>
  /** Renews a lease, and returns whether it still existed. @throws Unavailable */
  keepAlive(lease: string): Promise<boolean>
}

const encode = (text: string): string => Buffer.from(text, 'utf8').toString('base64')
const decode = (text: string | undefined): string => Buffer.from(text ?? '', 'base64').toString('utf8')
/** Returns the exclusive end of the key range for a prefix. */
const prefixEnd = (prefix: string): string =>
  prefix.slice(0, -1) + String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1)

/** @param endpoints comma-separated URLs such as `http://host:2379`, as in `datastore-endpoint` */
export function etcdGateway(endpoints: string): Gateway {
  const call = async <T>(path: string, body: unknown): Promise<T> => {
    let lastError = ''
    for (const endpoint of endpoints.split(',')) {
      const url = `${endpoint.trim().replace(/\/$/, '')}/v3/${path}`
      try {
        const reply = await fetch(url, {
          method: 'POST',
          body: JSON.stringify(body),
          signal: AbortSignal.timeout(3000),
        })
        if (reply.ok) return (await reply.json()) as T
        lastError = `${url}: ${reply.status} ${await reply.text()}`
      } catch (error) {
        lastError = `${url}: ${reason(error instanceof Error ? (error.cause ?? error) : error)}`
      }
    }
    throw new Unavailable(lastError)
  }
  return {
    async list(prefix) {
      interface RangeResponse {
        kvs?: { key: string; value?: string; mod_revision: string }[]
      }
      const range = { key: encode(prefix), range_end: encode(prefixEnd(prefix)) }
      const { kvs = [] } = await call<RangeResponse>('kv/range', range)
      return kvs.map((kv) => ({ key: decode(kv.key), value: decode(kv.value), mod: kv.mod_revision }))
    },
    async put({ key, value, lease, ifMod }) {
      const compare =
        ifMod === undefined ? [] : [{ key: encode(key), target: 'MOD', result: 'EQUAL', mod_revision: ifMod }]
      const put = { key: encode(key), value: encode(value), ...(lease === undefined ? {} : { lease }) }
      const response = await call<{ succeeded?: boolean }>('kv/txn', {
        compare,
        success: [{ request_put: put }],
      })
      return response.succeeded === true
    },
    grant: async (seconds) => (await call<{ ID: string }>('lease/grant', { TTL: seconds })).ID,
    keepAlive: async (lease) =>
      Number((await call<{ result?: { TTL?: string } }>('lease/keepalive', { ID: lease })).result?.TTL ?? 0) >
      0,
  }
}
