import { combine } from '../../expression/helpers/data.js'
import { versionCompare } from '../../expression/versions.js'
import { decision } from './decision.js'

/** Settings of the kernel. accept_ra comes before IPv6 forwarding, which would delete the advertised routes. */
export const k3sKernelSettings = decision(
  ['node_prep_modules', 'node_prep_has_ipv6', 'node_prep_advertised', 'node_prep_cis', 'node_prep_sysctls'],
  (vars) => {
    const hasBridge = vars.node_prep_modules.includes('br_netfilter')
    return combine(
      { 'net.ipv4.ip_forward': 1 },
      hasBridge ? { 'net.bridge.bridge-nf-call-iptables': 1, 'net.bridge.bridge-nf-call-ip6tables': 1 } : {},
      Object.fromEntries(vars.node_prep_advertised.map((key) => [key, 2])),
      vars.node_prep_has_ipv6 ? { 'net.ipv6.conf.all.forwarding': 1 } : {},
      vars.node_prep_cis
        ? {
            'vm.panic_on_oom': 0,
            'vm.overcommit_memory': 1,
            'kernel.panic': 10,
            'kernel.panic_on_oops': 1,
          }
        : {},
      vars.node_prep_sysctls,
    )
  },
)

/** Settings of k3s that follow from the host. Those that the user gives elsewhere are left out. */
export const k3sHostSettings = decision(
  ['node_prep_old_iptables', 'node_prep_cis', 'node_prep_is_selinux', 'k3s_user_config'],
  (vars) => {
    const all = {
      'prefer-bundled-bin': vars.node_prep_old_iptables,
      'protect-kernel-defaults': vars.node_prep_cis,
      selinux: vars.node_prep_is_selinux,
    }
    return Object.fromEntries(
      Object.entries(all).filter(([key, value]) => value && vars.k3s_user_config[key] === undefined),
    )
  },
)

/** The files that prepare a host. One without lines is deleted. */
export const k3sHostFiles = decision(
  [
    'node_prep_loadable',
    'node_prep_wanted',
    'node_prep_units',
    'node_prep_interfaces',
    'node_prep_drop_in',
    'node_prep_settings',
    'node_prep_is_selinux',
    'systemd_dir',
    'k3s_unit',
    'k3s_binary_path',
  ],
  (vars) => {
    const interfaces = vars.node_prep_interfaces.map((name) => `interface-name:${name}`).join(';')
    return [
      { path: '/etc/modules-load.d/tsplay-k3s.conf', lines: vars.node_prep_loadable, mode: '0644' },
      {
        path: '/etc/sysctl.d/90-tsplay-k3s.conf',
        mode: '0644',
        lines: Object.entries(vars.node_prep_wanted).map(([key, value]) => `${key} = ${value}`),
      },
      {
        path: '/etc/NetworkManager/conf.d/tsplay-k3s.conf',
        mode: '0644',
        lines: vars.node_prep_units.includes('NetworkManager')
          ? ['[keyfile]', `unmanaged-devices=${interfaces}`]
          : [],
      },
      {
        path: vars.node_prep_drop_in,
        mode: '0600',
        lines: Object.entries(vars.node_prep_settings).map(([key, value]) => `${key}: ${value}`),
      },
      {
        path: `${vars.systemd_dir}/${vars.k3s_unit}.service.d/10-tsplay-selinux.conf`,
        mode: '0644',
        lines: vars.node_prep_is_selinux
          ? ['[Service]', `ExecStartPre=-/sbin/restorecon -F ${vars.k3s_binary_path}`]
          : [],
      },
    ]
  },
)

/** Packages that a system lacks as it comes: https://docs.k3s.io/installation/requirements */
export const k3sHostPackages = decision(
  [
    'node_prep_is_pi',
    'node_prep_os',
    'node_prep_version',
    'node_prep_major',
    'facts',
    'node_prep_is_selinux',
    'node_prep_skips_selinux',
    'node_prep_packages',
  ],
  (vars) => {
    const { node_prep_os: os, node_prep_version: version, node_prep_major: major } = vars
    const { apparmor } = vars.facts
    const isUbuntuPi =
      vars.node_prep_is_pi &&
      os.id === 'ubuntu' &&
      versionCompare(version, '20.10') >= 0 &&
      versionCompare(version, '24') < 0
    const choices: readonly (readonly [boolean, ...string[]])[] = [
      [isUbuntuPi, 'linux-modules-extra-raspi'],
      [
        os.family === 'redhat' && major === 10,
        os.id === 'ol' ? 'kernel-uek-modules-extra' : 'kernel-modules-extra',
      ],
      [apparmor && os.family === 'suse' && major < 16, 'apparmor-parser'],
      [apparmor && os.id === 'debian' && major === 11, 'apparmor'],
      [os.family === 'arch', 'iptables-nft'],
      [vars.node_prep_is_selinux && !vars.node_prep_skips_selinux, 'container-selinux', 'k3s-selinux'],
    ]
    const needed = choices.flatMap(([isNeeded, ...packages]) => (isNeeded ? packages : []))
    return [...new Set([...needed, ...vars.node_prep_packages])]
  },
)

/**
 * Files that may hold the kernel's command line on a Raspberry Pi; the first that exists counts. On Debian 12 and later,
 * /boot/cmdline.txt only says that it has moved.
 */
export const k3sBootFiles = decision(
  ['node_prep_boot_file', 'node_prep_os', 'node_prep_major'],
  ({ node_prep_boot_file: given, node_prep_os: os, node_prep_major: major }) => {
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
