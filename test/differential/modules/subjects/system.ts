import type { Draw, Subject } from '../case.js'
import { fileState, variantOf, write } from '../states.js'

const someLines = ({ dice }: Draw, pool: readonly string[]) =>
  dice.some(1, 4, () => `${dice.pick(pool)}\n`).join('')

function unitChoices({ dice, id }: Draw) {
  const install = dice.pick([
    '[Install]\nWantedBy=multi-user.target\n',
    '[Install]\nWantedBy=multi-user.target\n',
    '',
  ])
  const unit = `[Service]\nExecStart=/bin/sleep 9999\nExecReload=/bin/true\n${install}`
  const steps = [':', 'start', 'enable', 'enable --now', 'mask'].map((step) =>
    step === ':' ? step : `systemctl -q --no-reload ${step} ${id} 2>/dev/null`,
  )
  return {
    setup: dice.chance(0.1)
      ? ':'
      : `${write(`/lib/systemd/system/${id}.service`, unit)}\n${dice.pick(steps)}`,
    inspect: `systemctl is-active ${id}; find /etc/systemd/system -name ${id}.service -printf '%p %l\\n'`,
    values: { name: [id, `${id}.service`], sleep: [0] },
  }
}

/** Builds versions 1 and 2 of a package that recommends a second one, and adds them to the host's repository. */
function packageChoices({ dice, dir, id }: Draw) {
  const install = (version: number) => `dpkg -i /srv/twin-repo/${id}_${version}.deb >/dev/null`
  const states = [':', ':', install(1), install(2), `${install(1)}; dpkg -r ${id} >/dev/null`]
  return {
    setup: `twin-package ${id} 1 ${id}-extra; twin-package ${id} 2 ${id}-extra; twin-package ${id}-extra 1
cp /srv/twin-repo/${id}_1.deb /tmp/${id}.deb
${dice.pick([...states, `${install(1)}; echo ${id} hold | dpkg --set-selections`])}`,
    inspect: `dpkg-query -W -f '\${Package} \${Version} \${Status}\\n' '${id}' '${id}-extra' 2>/dev/null | grep -v not-installed
grep -A2 -E '^Package: ${id}(-extra)?$' /var/lib/apt/extended_states | grep -c 'Auto-Installed: 1'`,
    values: {
      name: [
        id,
        id,
        [id, `${id}-extra`],
        `${id},${id}-extra`,
        `${id}=1`,
        `${id}=2*`,
        `${id}>=2`,
        `${id}-e*`,
        `no${dir.length}`,
      ],
      state: ['present', 'latest', 'absent'],
      deb: [`/tmp/${id}.deb`],
      force_apt_get: [true],
      dpkg_options: ['force-confnew'],
    },
  }
}

/** These arguments act on all packages, so one case would change the others. */
const wholeSystem = 'pkg package update_cache cache_valid_time lock_timeout autoremove'

export const systemSubjects: Subject[] = [
  {
    module: 'sysctl',
    weight: 3,
    odds: { value: 0.95, sysctl_file: 1, state: 0.3 },
    results: '',
    choices(draw) {
      // The settings of an interface belong to the host's network namespace, and to no other case.
      const { dice, dir, id } = draw
      const [name, other] = ['rp_filter', 'arp_ignore'].map((key) => `net.ipv4.conf.${id}.${key}`)
      const lines = [`${name}=1`, `${name} = 1`, `${name}=2`, `#${name}=1`, `${other} = 1`, '', '; note']
      return {
        setup: `ip link add ${id} type bridge; sysctl -qw ${name}=${dice.pick([0, 1])}
${fileState(dice, 'f', someLines(draw, lines))}`,
        inspect: `sysctl ${name} ${other}`,
        values: {
          name: [name, name, name, name, `${name}_none`],
          value: [1, '1', '2', true, 0],
          sysctl_file: [`${dir}/f`],
        },
      }
    },
  },
  {
    module: 'mount',
    weight: 4,
    odds: { src: 0.95, fstype: 0.95, fstab: 1, opts: 0.4 },
    results: '',
    choices(draw) {
      const { dice, dir } = draw
      const lines = [
        `tmpfs ${dir}/m tmpfs defaults 0 0`,
        `tmpfs\t${dir}/m  tmpfs size=1m`,
        'a /b ext4 ro 0 2',
        '# note',
        '',
      ]
      return {
        setup: `${dice.pick([':', 'mkdir m', 'mkdir m; touch m/a', 'mkdir m; mount -t tmpfs tmpfs m', 'mkdir m; mount -t tmpfs tmpfs m'])}
${dice.chance(0.1) ? ':' : write('fstab', variantOf(dice, someLines(draw, lines)))}`,
        inspect: `grep ' ${dir}/' /proc/mounts`,
        values: {
          path: [`${dir}/m`, `${dir}/m`, `${dir}/m`, `${dir}/m`, `${dir}/m/`, `${dir}/a b`],
          src: ['tmpfs'],
          fstype: ['tmpfs'],
          opts: ['defaults', 'size=1m', 'ro,noexec'],
          dump: [1],
          passno: ['2'],
          fstab: [`${dir}/fstab`],
        },
      }
    },
  },
  {
    module: 'systemd',
    weight: 3,
    odds: { name: 1, state: 0.7, enabled: 0.6, masked: 0.2, daemon_reload: 0.1 },
    omitted: 'unit service no_block daemon_reexec scope timeout',
    results: 'name enabled state',
    choices: unitChoices,
  },
  {
    module: 'service',
    weight: 2,
    odds: { name: 1, state: 1, enabled: 0.6 },
    omitted: 'runlevel daemon_reload masked no_block force daemon_reexec timeout use',
    results: 'name enabled state',
    choices: unitChoices,
  },
  {
    module: 'apt',
    weight: 3,
    odds: { name: 1, deb: 0.2, state: 0.7, purge: 0.25 },
    exclusive: [['name', 'deb']],
    omitted:
      `${wholeSystem} update_cache_retries update_cache_retry_max_delay upgrade default_release clean autoclean ` +
      'policy_rc_d auto_install_module_deps',
    results: '',
    choices: packageChoices,
  },
  {
    module: 'package',
    weight: 1,
    odds: { name: 1, state: 1 },
    omitted: `${wholeSystem} use enablerepo disablerepo disable_plugin`,
    results: '',
    choices: packageChoices,
  },
  {
    module: 'apt_repository',
    packages: ['gpg'],
    weight: 2,
    odds: { update_cache: 1, filename: 0.6, state: 0.4 },
    omitted: 'update_cache_retries update_cache_retry_max_delay install_python_apt validate_certs',
    results: '',
    choices(draw) {
      const { dice, id } = draw
      const line = `deb [trusted=yes] file:/srv/${id} stable main`
      const lines = [
        line,
        `# ${line}`,
        `${line} # why`,
        line.replace(' stable', '  stable'),
        `deb-src file:/srv/${id} a b`,
        '# note',
      ]
      return {
        setup: dice.pick([':', write(`/etc/apt/sources.list.d/${id}.list`, someLines(draw, lines))]),
        inspect: `for f in /etc/apt/sources.list.d/*${id}[._]*; do [ ! -e "$f" ] || { stat -c '%n %a' "$f"; cat "$f"; }; done`,
        values: {
          repo: [line, line, `${line} contrib`, ` ${line}\n`],
          filename: [id, `other-${id}`],
          update_cache: [false],
          mode: ['0600', '0644'],
        },
      }
    },
  },
]
