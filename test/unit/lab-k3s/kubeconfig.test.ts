import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { parseKubeconfig, parsePlainYaml } from '../../lab/k3s/src/kubectl/kubeconfig.js'

const written = `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: LS0tLS1CRUdJTiBDRVJU+/aaEo=
    server: https://127.0.0.1:6443
  name: default
contexts:
- context:
    cluster: default
    user: default
  name: default
- context:
    cluster: other
    user: other
  name: other
current-context: default
kind: Config
users:
- name: default
  user:
    client-key-data: LS0tLS1CRUdJTiBDRVJU
`

it('parses a kubeconfig written by k3s like the YAML library', () => {
  expect(parsePlainYaml(written)).toEqual(parse(written))
})

it.each([
  written.replace('name: other', 'name: "other"'),
  written.replace('name: other', 'name: 12'),
  written.replace('name: other', 'name: true'),
  written.replace('- name: default', '-   name: default\n # a comment'),
  written.replace('  name: other', '   name: other'),
  'clusters: [{ name: a }]\n',
])('falls back to the YAML library for other syntax', async (text) => {
  expect(parsePlainYaml(text)).toBeUndefined()
  await expect(parseKubeconfig(text).catch(() => 'an error')).resolves.toEqual(tryParse(text))
})

const tryParse = (text: string): unknown => {
  try {
    return parse(text)
  } catch {
    return 'an error'
  }
}
