import { homedir } from 'node:os'
import { expect, it } from 'vitest'
import { kubeControllerPath } from '../../../../roles/kube_common/functions/paths.js'

it.each([
  ['status.json', undefined, `${process.cwd()}/status.json`],
  ['~/ca/', '/project', `${homedir()}/ca`],
  ['../airgap', '/project/playbooks', '/project/airgap'],
  ['/srv/~/ca', '/project', '/srv/~/ca'],
])('resolves %s on the controller', (path, base, expected) => {
  expect(kubeControllerPath(path, base)).toBe(expected)
})
