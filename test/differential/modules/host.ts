import { lstatSync, readdirSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Lab } from '../../lab/lab.js'
import { casesRoot, type ModuleCase } from './case.js'

/** The state of one case: a description of each file by its path, and the output of `inspect`. */
export type State = Readonly<Record<string, string>>

const accountFiles = 'passwd shadow group gshadow subuid subgid'

/** `twin-package NAME VERSION [RECOMMENDS]` adds a package with a configuration file to the host's repository. */
const packageBuilder = `#!/bin/sh -e
d=$(mktemp -d); mkdir -p "$d/DEBIAN" "$d/etc"; chmod 755 "$d"
echo "$2" > "$d/etc/$1.conf"; echo "/etc/$1.conf" > "$d/DEBIAN/conffiles"
printf 'Package: %s\\nVersion: %s\\nArchitecture: all\\nMaintainer: a\\nDescription: a\\n%b' "$1" "$2" "\${3:+Recommends: $3\\n}" > "$d/DEBIAN/control"
cd /srv/twin-repo; deb=$1_$2.deb
dpkg-deb -Znone -b "$d" "$deb" >/dev/null
{ cat "$d/DEBIAN/control"; printf 'Filename: ./%s\\nSize: %s\\nSHA256: %.64s\\n\\n' "$deb" "$(wc -c < "$deb")" "$(sha256sum "$deb")"; } >> Packages
rm -r "$d"
`

/** Removes all that earlier cases have made. */
const reset = `grep -o ' ${casesRoot}/[^ ]*' /proc/mounts | while read -r path; do umount "$(printf '%b' "$path" | sed 's/\\\\040/ /')"; done
systemctl stop 't[0-9]*'; systemctl reset-failed
dpkg-query -W -f '\${Package}\\n' 't[0-9]*' 2>/dev/null | xargs -r dpkg --purge --force-all >/dev/null 2>&1
for link in /sys/class/net/t[0-9]*; do [ ! -e "$link" ] || echo "link del \${link##*/}"; done | ip -batch -
find /etc/systemd/system /lib/systemd/system /etc/cron.d /var/spool/cron /home /var/mail /tmp -maxdepth 2 -name 't[0-9]*' -prune -exec rm -rf {} + 2>/dev/null
rm -rf ${casesRoot} /srv/twin-repo /etc/apt/sources.list.d/*; : > /var/lib/apt/extended_states
(cd /root/accounts && cp -p ${accountFiles} /etc); systemctl daemon-reload
mkdir ${casesRoot} /srv/twin-repo; : > /srv/twin-repo/Packages`

/** One of the two hosts. The controller reads its files directly. */
export class Twin {
  readonly root: string

  constructor(
    readonly lab: Lab,
    readonly name: string,
  ) {
    this.root = lab.hosts.find((host) => host.name === name)!.root
  }

  /** Runs a script as root, and returns its output. @throws Error if it fails */
  async run(script: string): Promise<string> {
    writeFileSync(join(this.root, 'root/script'), `umask 022\n${script}`)
    const { code, stdout, stderr } = await this.lab.exec(this.name, 'sh /root/script </dev/null', 'root')
    if (code !== 0) throw new Error(`${this.name}: exit code ${code}\n${stderr}`)
    return stdout
  }

  /** Makes the host as new, installs packages, and leaves apt with the host's own repository only. */
  async prepare(packages: readonly string[]): Promise<void> {
    // ansible-core needs Python 3.13.
    await this.lab.fresh(this.name, 13)
    if (packages.includes('curl')) await this.lab.install(this.name, 'curl')
    const others = packages.filter((name) => name !== 'curl').join(' ')
    writeFileSync(join(this.root, 'usr/local/bin/twin-package'), packageBuilder, { mode: 0o755 })
    await this.run(`set -e
echo force-unsafe-io > /etc/dpkg/dpkg.cfg.d/twin
export DEBIAN_FRONTEND=noninteractive
${others && `apt-get -qq update; apt-get -qq install -y --no-install-recommends ${others}`}
systemctl mask --now cron
echo 'deb [trusted=yes] file:/srv/twin-repo ./' > /etc/apt/sources.list
mkdir /root/accounts; cd /etc; cp -p ${accountFiles} /root/accounts`)
  }

  async setUp(cases: readonly ModuleCase[]): Promise<void> {
    const setups = cases.map(
      ({ seed, setup }) => `(mkdir ${casesRoot}/${seed} && cd ${casesRoot}/${seed} || exit\n${setup}\n)`,
    )
    await this.run(`${reset}\n${setups.join('\n')}
systemctl daemon-reload
apt-get -qq update -o Dir::Etc::SourceParts=none`)
  }

  async states(cases: readonly ModuleCase[]): Promise<State[]> {
    const scripts = cases.map(({ seed, inspect }) =>
      inspect ? `cd ${casesRoot}/${seed}; { ${inspect}\n} 2>&1` : '',
    )
    const outputs = (await this.run(`${scripts.join("\nprintf '\\000'\n")}\nexit 0`)).split('\0')
    const acls = await this.acls()
    const [users, groups] = [this.names('passwd'), this.names('group')]
    return cases.map(({ seed }, at) => {
      const state: Record<string, string> = { inspect: outputs[at]! }
      const visit = (name: string): void => {
        const path = join(this.root, casesRoot, `${seed}`, name)
        const stats = lstatSync(path)
        const owner = `${users.get(stats.uid) ?? 'nameless'}:${groups.get(stats.gid) ?? 'nameless'}`
        const attributes = `${(stats.mode & 0o7777).toString(8)} ${owner}${acls.get(join(casesRoot, `${seed}`, name)) ?? ''}`
        // The name of a backup has a process ID and the time.
        let key = name.replace(/\.\d+\.[\d@:-]+~$/, '~')
        while (key in state) key += '~'
        if (stats.isSymbolicLink()) state[key] = `link ${owner} ${readlinkSync(path)}`
        else if (stats.isFile())
          state[key] = `file ${attributes} ${stats.nlink} ${readFileSync(path, 'latin1')}`
        else state[key] = `directory ${attributes}`
        if (!stats.isDirectory() || name.endsWith('.git')) return
        const age = (entry: string) => lstatSync(join(path, entry)).ctimeMs
        for (const entry of readdirSync(path).sort((a, b) => age(a) - age(b))) visit(join(name, entry))
      }
      visit('.')
      return state
    })
  }

  /** Returns the ACL and default ACL of each path, as one word. */
  private async acls(): Promise<Map<string, string>> {
    const entries = (await this.run(`getfacl -RPspE ${casesRoot}`)).split('\n\n')
    return new Map(
      entries.map((text) => [
        /^# file: (.*)$/m.exec(text)?.[1] ?? '',
        text
          .match(/^[^#\n].*/gm)
          ?.map((entry) => `+${entry}`)
          .join('') ?? '',
      ]),
    )
  }

  private names(file: string): Map<number, string> {
    const rows = readFileSync(join(this.root, 'etc', file), 'utf8').split('\n')
    return new Map(rows.map((row) => row.split(':')).map(([name, , id]) => [Number(id), name!]))
  }
}
