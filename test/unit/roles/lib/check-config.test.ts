import { expect, it } from 'vitest'
import { checkConfigFindings } from '../../../../roles/lib/k3s/check-config.js'

it('extracts the failures of k3s check-config, ignoring colours and firewall findings', () => {
  const output = `
Verifying binaries in /var/lib/rancher/k3s/data/current/bin:
- sha256sum: good
System:
- /usr/sbin iptables v1.8.2 (nf_tables): should be older than v1.8.0, newer than v1.8.3, or in legacy mode (fail)
- swap: should be disabled

Firewall:
- firewalld: is enabled
  - TCP Port 6443 is blocked:  (fail)

- \x1b[1mCONFIG_NETFILTER_XT_MATCH_IPVS\x1b[m: \x1b[1;31mmissing (fail)\x1b[m
- CONFIG_IP_VS: missing

\x1b[1mSTATUS\x1b[m: \x1b[1;31m2 (fail)\x1b[m
`
  expect(checkConfigFindings(output)).toEqual([
    'k3s check-config: /usr/sbin iptables v1.8.2 (nf_tables) should be older than v1.8.0, newer than v1.8.3, or in legacy mode',
    'k3s check-config: CONFIG_NETFILTER_XT_MATCH_IPVS missing',
  ])
  expect(checkConfigFindings('')).toEqual([])
})
