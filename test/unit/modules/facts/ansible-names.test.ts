import { expect, test } from 'vitest'
import { ansibleFacts } from '../../../../runner/expression/jinja/facts.js'
import { readFacts } from '../../../../runner/modules/facts/parse.js'

const probeOutput = `== os
ID=debian
VERSION_ID="12"
PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
== debian_version
12.11
== user
uid=0(root) gid=0(root) groups=0(root)
/root
== accounts
root:x:0:0:The boss:/root:/bin/bash
== environment
|LANG=de_DE.UTF-8
|LC_ALL=C
|NOTE=two
|== lines
== loadavg
0.50 0.25 0.10 1/100 4711
== ssh_host_keys
/etc/ssh/ssh_host_ed25519_key.pub ssh-ed25519 AAAAC3 root@one
== cpus
2
== cpuinfo
vendor_id	: GenuineIntel
model name	: Xeon
flags		: fpu vme
== systemd
systemd 252 (252.36-1)
+PAM -X
== cmdline
quiet console=tty0 console=ttyS0
== virtualization
systemd-nspawn
== addresses
1: lo    inet 127.0.0.1/8 scope host lo
== memory
MemTotal:        2048000 kB
MemFree:          512000 kB
MemAvailable:    1024000 kB
Buffers:          102400 kB
Cached:           409600 kB
== dmi
chassis_type 23
product_name PowerEdge R750
sys_vendor Dell Inc.
== partitions
major minor  #blocks  name

 8 0 20971520 sda
 8 1 1048576 sda1
== disks
sda 41943040 0 1 QEMU HARDDISK
== end
`

test("provides Ansible's additional facts with the same names and structure", () => {
  const facts = ansibleFacts(readFacts(probeOutput, { startMs: 0, endMs: 0 }))
  expect(facts).toMatchObject({
    distribution_version: '12.11',
    distribution_minor_version: '11',
    user_gecos: 'The boss',
    flags: ['fpu', 'vme'],
    systemd: { version: 252, features: '+PAM -X' },
    proc_cmdline: { quiet: true, console: ['tty0', 'ttyS0'] },
    virtualization_tech_guest: ['container', 'systemd-nspawn'],
    virtualization_tech_host: [],
    locally_reachable_ips: { ipv4: ['127.0.0.0/8', '127.0.0.1'], ipv6: ['::1'] },
    user_shell: '/bin/bash',
    env: { HOME: '/root', LANG: 'de_DE.UTF-8', NOTE: 'two\n== lines' },
    loadavg: { '1m': 0.5, '5m': 0.25, '15m': 0.1 },
    ssh_host_key_ed25519_public: 'AAAAC3',
    ssh_host_key_ed25519_public_keytype: 'ssh-ed25519',
    processor: ['0', 'GenuineIntel', 'Xeon', '1', 'GenuineIntel', 'Xeon'],
    memfree_mb: 500,
    memory_mb: { real: { total: 2000, free: 500, used: 1500 }, nocache: { free: 1000, used: 1000 } },
    form_factor: 'Rack Mount Chassis',
    product_name: 'PowerEdge R750',
    system_vendor: 'Dell Inc.',
    board_name: 'NA',
    devices: { sda: { model: 'QEMU HARDDISK', size: '20.00 GB', partitions: { sda1: { size: '1.00 GB' } } } },
    lo: { ipv4: { address: '127.0.0.1' } },
  })
  expect(facts).not.toHaveProperty('env.LC_ALL')
})
