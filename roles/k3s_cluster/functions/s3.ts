import { pure } from 'tsplay'
import type { Hosts, HostVars, Settings, Text } from 'tsplay/roles/lib/cluster/types.js'
import { bucketOf } from 'tsplay/roles/lib/k3s/s3/bucket.js'
import { beginsPruning, prunedPrefix } from 'tsplay/roles/lib/k3s/s3/pruning.js'
import { readEnvironment } from 'tsplay/roles/lib/ownership/k3s/service.js'
import type { Variables } from '../interface.js'

const prefix = 'etcd-s3-'

const withoutPrefix = (settings: Settings): Settings =>
  Object.fromEntries(
    Object.entries(settings).flatMap(([key, value]) =>
      key.startsWith(prefix) && key !== `${prefix}config-secret` ? [[key.slice(prefix.length), value]] : [],
    ),
  )

/** Returns the name of the Secret with the settings of S3, or null. Settings without a bucket have no other source. */
export const k3sBucketSecretName = pure(
  (settings: Settings): Text =>
    settings[`${prefix}bucket`] ? null : String(settings[`${prefix}config-secret`] ?? '') || null,
)

type SecretData = Readonly<Record<string, string>>

function inSecret(data: SecretData): Settings {
  // As a setting, the CA is in base64 too.
  const decoded = Object.entries(data).map(([key, value]) => [
    key,
    key === `${prefix}endpoint-ca` ? value : Buffer.from(value, 'base64').toString(),
  ])
  return Object.fromEntries(decoded.filter(([key]) => key !== `${prefix}endpoint-ca-name`))
}

function inEnvironment(lines: readonly string[]): Settings {
  const variables = readEnvironment(lines.join('\n'))
  const either = (name: string) => variables[name] ?? variables[name.toLowerCase()]
  const keys = {
    'access-key': variables.AWS_ACCESS_KEY_ID,
    'secret-key': variables.AWS_SECRET_ACCESS_KEY,
    'session-token': variables.AWS_SESSION_TOKEN,
    'http-proxy': either('HTTP_PROXY'),
    'https-proxy': either('HTTPS_PROXY'),
    'no-proxy': either('NO_PROXY'),
  }
  return Object.fromEntries(Object.entries(keys).filter(([, value]) => value))
}

/**
 * Returns the settings of S3, without their prefix. Later sources win.
 * @param secret the data of the Secret of `etcd-s3-config-secret`
 */
export const k3sBucketSettings = pure(
  (environment: readonly string[], secret: SecretData, server: Settings, given: Settings): Settings => ({
    ...inEnvironment(environment),
    ...withoutPrefix(inSecret(secret)),
    ...withoutPrefix(server),
    ...given,
  }),
)

/** Whether tsplay itself can read the bucket. */
export const k3sHasBucketKeys = pure((settings: Settings): boolean => bucketOf(settings) !== undefined)

/** Whether a server with these settings would prune a folder that no server prunes yet. */
export const k3sBeginsPruning = pure(
  (settings: Settings, servers: Hosts, hostvars: HostVars<Pick<Variables, 'k3s_actual'>>): boolean =>
    beginsPruning(
      settings,
      servers.flatMap((host) => hostvars[host]!.k3s_actual ?? []),
    ),
)

export const k3sPrunedPrefix = pure(prunedPrefix)
