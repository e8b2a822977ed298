import { expect, it } from 'vitest'
import { k3sChecksNetworkEarly } from '../../../../roles/k3s_upgrade/functions/components.js'

it.each([
  ['a new cluster', true, {}, [], true],
  ['a new cluster with host-gw', true, { 'flannel-backend': 'host-gw' }, [], true],
  ['a running cluster', false, {}, [], false],
  ['another network plugin', true, { 'flannel-backend': 'none' }, [], false],
  ['another cloud controller', true, { 'disable-cloud-controller': true }, [], false],
  ['a restricted ingress', true, {}, ['agent-1'], false],
])('decides whether to check the network before the addons for %s', (_, isNew, settings, hosts, isEarly) => {
  expect(k3sChecksNetworkEarly(isNew, settings, hosts)).toBe(isEarly)
})
