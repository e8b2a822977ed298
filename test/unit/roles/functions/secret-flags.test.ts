import { expect, it } from 'vitest'
import { k3sSecretFlags } from '../../../../roles/k3s_cluster/functions/settings.js'

it.each([
  ['--token x', ['--token']],
  ['-t x --agent-token=y', ['--token', '--agent-token']],
  ['--etcd-s3-secret-key=x --debug', ['--etcd-s3-secret-key']],
  ['--datastore-endpoint postgres://k3s:pa$s@db/k3s', ['--datastore-endpoint']],
  ['--vpn-auth=name=tailscale,joinKey=x', ['--vpn-auth']],
  ['--kube-apiserver-arg v=2 --kube-apiserver-arg oidc-client-secret=x', ['--kube-apiserver-arg']],
  [
    '--secrets-encryption --token-file /a --etcd-s3-config-secret s3 --datastore-endpoint https://db:2379',
    [],
  ],
  ['--kube-apiserver-arg enable-bootstrap-token-auth=true --node-label secret=yes', []],
  // biome-ignore lint/suspicious/noTemplateCurlyInString: systemd expands them
  ['--etcd-s3-secret-key=${KEY} --datastore-endpoint=postgres://k3s:${WORD}@db/k3s', []],
])('finds the secrets in %s', (args, flags) => expect(k3sSecretFlags(args)).toEqual(flags))
