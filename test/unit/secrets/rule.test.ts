import { describe, expect, it } from 'vitest'
import { withMask } from '../../../runner/modules/files/edit/diff-mask.js'
import { maskSecrets, secretsIn } from '../../../runner/secrets/rule/in-data.js'
import { maskText } from '../../../runner/secrets/rule/in-text.js'

describe('masks in text', () => {
  it.each([
    'token: HIDE',
    'global:\n  slack_api_url: https://chat.example/HIDE',
    '{"webhookUrl": "https://chat.example/HIDE"}',
    'webhook: https://chat.example/HIDE',
    '- api_url: https://hooks.slack.com/services/HIDE/HIDE',
    'url: https://discord.com/api/webhooks/12345678901234567/HIDE',
    'url: https://api.telegram.org/bot1:HIDE/sendMessage',
    JSON.stringify({ applied: JSON.stringify({ values: 'env:\n  - name: DNS\n    value: HIDE\n' }) }),
    JSON.stringify({ applied: JSON.stringify({ env: [{ name: 'LICENSE', value: 'HIDE' }] }) }),
    'etcd-s3-proxy: http://HIDE@proxy:3128',
    'repo: https://me:HIDE/HIDE@charts.example/stable',
    'url: https://example.com/a.yaml?ref=main&private_token=HIDE&b=1',
    'valuesContent: |\n  auth:\n    rootPassword: HIDE\n    db_pass: HIDE',
    'valuesContent: "auth:\\n  password: HIDE"',
    '{"auth":{"password":"HIDE","user":"me"}}',
    '  password = "HIDE"',
    'env:\n  - name: DSN2\n    value: HIDE',
    'data:\n  anything: HIDE\n  other: HIDE\nkind: Secret',
    'key: |\n  -----BEGIN EC PRIVATE KEY-----\n  HIDE\n  -----END EC PRIVATE KEY-----',
    'MYSQL_PWD=HIDE HIDE',
    'Environment="LICENSE=HIDE HIDE"',
    'OTEL_EXPORTER_OTLP_HEADERS=authorization=Bearer HIDE',
    'docker run --env LICENSE=HIDE image',
    '"agent-token": "HIDE HIDE"',
    '# token: HIDE',
    '{ token: HIDE }',
    'etcd-s3-secret-key: >-\n  HIDE\n  HIDE',
    'etcd-s3-access-key:\n  HIDE',
    'vpn-auth: name=tailscale,joinKey=HIDE',
    'datastore-endpoint: postgres://k3s:HIDE@HIDE@db:5432/k3s',
    'datastore-endpoint: mysql://k3s:HIDE@tcp(db:3306)/k3s',
    'datastore-endpoint: k3s:HIDE@tcp(db:3306)/k3s',
    'kube-apiserver-arg:\n  - oidc-client-secret=HIDE HIDE',
    '- name: oidc-client-secret\n  value: HIDE',
    'ExecStart=/bin/k3s server --token HIDE --agent-token=HIDE -t HIDE',
    "ExecStart=/bin/k3s \\\n\t'--token' \\\n\t'HIDE HIDE' \\\n\t'--agent-token=HIDE HIDE' \\",
    'Environment="K3S_TOKEN=HIDE HIDE" AWS_SECRET_ACCESS_KEY=HIDE',
    'Environment=HTTPS_PROXY=http://me:HIDE@proxy:3128',
    "command_args=\"server --token 'HIDE'",
  ])('hide the secret in %j, and keep the next line', (text) => {
    const shown = maskText(`${text}\ndisable: traefik\n`)
    expect(shown).not.toContain('HIDE')
    expect(shown).toMatch(/\*\*\*[^\n]*\n(.*\n)*disable: traefik\n$/)
  })

  it('keep the other words of a line', () => {
    expect(maskText("k3s server --token abc --disable traefik '--agent-token=x' --debug")).toBe(
      "k3s server --token *** --disable traefik '--agent-token=***' --debug",
    )
  })

  it.each([
    'secrets-encryption: true',
    'secrets-encryption-provider: secretbox',
    'etcd-s3-config-secret: s3-config',
    'tolerations: [{ key: dedicated, operator: Exists }]',
    'authorization:\n  mode: Webhook',
    '  - authorization-mode=Node,RBAC',
    '  - feature-gates=ServiceAccountTokenJTI=true,Other=false',
    '  - service-account-max-token-expiration=24h',
    'HTTP_PROXY=http://proxy:3128',
    'endpoint: ["https://a.example:5000/v2", "me@example.com"]',
    'token-file: /etc/token',
    'server: https://192.0.2.1:6443',
    'pause-image: registry:5000/pause:3@sha256:abc',
    '  - anonymous-auth=false',
    'ExecStart=/bin/k3s server --secrets-encryption --disable traefik --datastore-keyfile=/k',
    'Environment=K3S_TOKEN_FILE=/etc/token',
  ])('leave %j unchanged', (text) => {
    expect(maskText(text)).toBe(text)
  })
})

describe('secrets in data', () => {
  it.each<[string, unknown]>([
    ['token', 'HIDE1234'],
    ['extra_service_envs', ['ANY=HIDE1234', 'TZ=UTC']],
    ['extra_service_envs', ['lowercase="HIDE1234"']],
    ['extra_install_envs', { any: 'HIDE1234', NO_PROXY: 'example.com' }],
    ['extra_install_envs', { HTTPS_PROXY: 'http://HIDE1234@proxy' }],
    ['extra_server_args', '--debug --kube-apiserver-arg=oidc-client-secret=HIDE1234 --disable traefik'],
    ['extra_server_args', '-t HIDE1234'],
    ['cluster_charts', [{ name: 'db', values: { auth: { username: 'me', adminPassword: 'HIDE1234' } } }]],
    [
      'cluster_charts',
      [{ values: { secrets: { db: 'HIDE1234' }, imagePullSecrets: [{ name: 'registry-1' }] } }],
    ],
    ['cluster_manifests', [{ kind: 'Secret', metadata: { name: 'a' }, stringData: { a: 'HIDE1234' } }]],
    ['kubeadm_cluster_config', { apiServer: { extraEnvs: [{ name: 'any', value: 'HIDE1234' }] } }],
    ['kubeadm_cluster_config', { etcd: { extraArgs: [{ name: 'auth-token', value: 'HIDE1234' }] } }],
  ])('finds and masks only the secret in %s: %j', (name, value) => {
    expect([...new Set(secretsIn(name, value))]).toEqual(['HIDE1234'])
    const shown = JSON.stringify(maskSecrets(name, value))
    expect(shown.replaceAll('\\"', '')).toBe(
      JSON.stringify(value).replace('HIDE1234', '***').replaceAll('\\"', ''),
    )
  })

  it('does not mask a common value of an unknown variable in all output', () => {
    expect(secretsIn('extra_service_envs', ['ROLE=server', 'DATA=/var/lib/rancher', 'N=1000'])).toEqual([])
  })
})

it('diff_mask hides a variable without `_` at the start of a line', () => {
  const difference = { subject: 'env', before: 'LICENSE=abcd1234', after: 'TZ=UTC\nKEY=a b\nUser=me\n' }
  const change = withMask({ summary: [], differences: [difference], data: undefined }, ['[:secrets:]'])
  expect(change?.differences).toMatchObject([{ before: 'LICENSE=***', after: 'TZ=UTC\nKEY=***\nUser=me\n' }])
})
