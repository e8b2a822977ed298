import { pure } from 'tsplay'
import { combine } from 'tsplay/kit'
import type { Settings, SystemFacts, Text } from 'tsplay/roles/lib/cluster/types.js'
import { modulesPackage } from 'tsplay/roles/lib/host/modules-package.js'

export const kubeModulesPackage = pure(modulesPackage)

/** Returns the wanted sysctls. accept_ra is set before IPv6 forwarding, which would otherwise delete the advertised routes. */
export const kubeKernelSettings = pure(
  (input: {
    node_prep_modules: readonly string[]
    node_prep_has_ipv6: boolean
    node_prep_advertised: readonly string[]
    node_prep_cis: boolean
    node_prep_sysctls: Settings
  }) => {
    const hasBridge = input.node_prep_modules.includes('br_netfilter')
    return combine(
      { 'net.ipv4.ip_forward': 1 },
      hasBridge ? { 'net.bridge.bridge-nf-call-iptables': 1, 'net.bridge.bridge-nf-call-ip6tables': 1 } : {},
      Object.fromEntries(input.node_prep_advertised.map((key) => [key, 2])),
      input.node_prep_has_ipv6 ? { 'net.ipv6.conf.all.forwarding': 1 } : {},
      input.node_prep_cis
        ? {
            'vm.panic_on_oom': 0,
            'vm.overcommit_memory': 1,
            'kernel.panic': 10,
            'kernel.panic_on_oops': 1,
          }
        : {},
      input.node_prep_sysctls,
    ) as Readonly<Record<string, unknown>>
  },
)

/** Returns the required packages that a default installation lacks. See https://docs.k3s.io/installation/requirements */
export const kubeHostPackages = pure(
  (input: {
    node_prep_is_pi: boolean
    node_prep_os: SystemFacts['os']
    node_prep_major: number
    facts: SystemFacts
    kube_host_packages: readonly string[]
    node_prep_packages: readonly string[]
  }) => {
    const { node_prep_os: os, node_prep_major: major } = input
    const { apparmor } = input.facts
    const modules = modulesPackage(os, input.node_prep_is_pi)
    const choices: readonly (readonly [boolean, ...string[]])[] = [
      [modules !== null, modules!],
      [apparmor && os.family === 'suse' && major < 16, 'apparmor-parser'],
      [apparmor && os.id === 'debian' && major === 11, 'apparmor'],
      [os.family === 'arch', 'iptables-nft'],
    ]
    const needed = choices.flatMap(([isNeeded, ...packages]) => (isNeeded ? packages : []))
    return [...new Set([...needed, ...input.kube_host_packages, ...input.node_prep_packages])]
  },
)

/**
 * Returns the candidate paths of a Raspberry Pi's kernel command line; the first that exists is used.
 * On Debian 12 and later, /boot/cmdline.txt contains only a note that the file has moved.
 */
export const kubeBootFiles = pure(
  ({
    node_prep_boot_file: given,
    node_prep_os: os,
    node_prep_major: major,
  }: {
    node_prep_boot_file: Text
    node_prep_os: SystemFacts['os']
    node_prep_major: number
  }) => {
    if (given !== null) return [given]
    if (os.family === 'alpine')
      return ['/boot', '/media/mmcblk0p1', '/media/sda1', '/media/usb'].map((dir) => `${dir}/cmdline.txt`)
    if (os.family === 'arch') return ['/boot/boot.txt', '/boot/cmdline.txt']
    if (os.family !== 'debian') return ['/boot/cmdline.txt', '/boot/efi/cmdline.txt']
    if (os.id === 'ubuntu')
      return ['current/cmdline.txt', 'cmdline.txt', 'nobtcmd.txt'].map((name) => `/boot/firmware/${name}`)
    return major >= 12 || major === 0
      ? ['/boot/firmware/cmdline.txt', '/boot/cmdline.txt']
      : ['/boot/cmdline.txt']
  },
)
