import { type ProbeHost, z } from 'tsplay'
import {
  bool,
  joinExpandedWords,
  joinWords,
  name,
  nameList,
  path,
  secretLine,
  withoutEffect,
  withoutNul,
} from 'tsplay/kit'
import type { Access } from './access.js'
import type { Client } from './client.js'

/** Connection arguments shared by the kubectl and helm modules. Each defaults to its `K8S_AUTH_` variable on the host. */
export const connectionArgs = {
  kubeconfig: z
    .union([path, withoutNul(z.record(z.string(), z.unknown()))])
    .optional()
    .describe(
      'kubeconfig file on the host, or its content as a mapping. Default: `K8S_AUTH_KUBECONFIG`, the file that `kubectl` uses, ' +
        'or on a k3s server the one of k3s.',
    ),
  context: name
    .refine((v) => !v.startsWith('-'), 'is not the name of a context')
    .optional()
    .describe('Context in the kubeconfig file.'),
  host: name
    .refine((v) => /^[\w[]\S*$/.test(v), 'must be a URL')
    .optional()
    .describe('URL of the API server. With credentials, no kubeconfig file is read.'),
  api_key: secretLine.optional().describe('Bearer token for the API server.'),
  ca_cert: path.optional().describe('File on the host with the certificate authority of the API server.'),
  validate_certs: bool.optional().describe('Verify the TLS certificate of the API server. Default: `true`.'),
}

export const connectionAliases = { verify_ssl: 'validate_certs', ssl_ca_cert: 'ca_cert' }

/** Connection arguments of the modules that run kubectl. */
export const kubectlArgs = {
  ...connectionArgs,
  client_cert: path.optional().describe('File on the host with a client certificate.'),
  client_key: path.optional().describe('File on the host with the key of `client_cert`.'),
  impersonate_user: name.optional().describe('User to act as.'),
  impersonate_groups: nameList.optional().describe('Groups to act as.'),
  ...withoutEffect('persist_config'),
}

export const kubectlAliases = { ...connectionAliases, cert_file: 'client_cert', key_file: 'client_key' }

/** Argument aliases of the modules that accept `kind`. */
export const kindAliases = { ...kubectlAliases, api: 'api_version', version: 'api_version' }

type Connection = z.output<z.ZodObject<typeof kubectlArgs>>

const expanded = (file: string | undefined): string => (file === undefined ? '' : joinExpandedWords([file]))

export function accessOf(args: Connection): Access {
  const { kubeconfig, validate_certs: verify } = args
  return {
    kubeconfigs: typeof kubeconfig === 'string' ? joinExpandedWords(kubeconfig.split(':')) : '',
    config: typeof kubeconfig === 'object' ? JSON.stringify(kubeconfig) : '',
    context: args.context ?? '',
    server: args.host ?? '',
    token: args.api_key ?? '',
    authority: expanded(args.ca_cert),
    certificate: expanded(args.client_cert),
    key: expanded(args.client_key),
    verify: verify === undefined ? '' : `${verify}`,
  }
}

/** Creates a client that runs the host's kubectl, or else `k3s kubectl`. */
export function clientOf(host: ProbeHost, args: Connection): Client {
  const kubectl = joinWords([
    'host_kubectl',
    ...(args.impersonate_user === undefined ? [] : [`--as=${args.impersonate_user}`]),
    ...(args.impersonate_groups ?? []).map((group) => `--as-group=${group}`),
  ])
  return { host, kubectl, access: accessOf(args), timeout: 60 }
}
