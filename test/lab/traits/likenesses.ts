// A "likeness" is a Debian host that imitates another distribution: its os-release and some of its behaviour.
// Each function returns a setup script for such a host.

export const install = (names: string): string =>
  `{ apt-get update -q && apt-get install -qy --no-install-recommends ${names}; } </dev/null >/dev/null`

export const osRelease = (id: string, like: string, version: string): string =>
  `rm /etc/os-release; printf 'ID=${id}\\nID_LIKE="${like}"\\nVERSION_ID="${version}"\\n' >/etc/os-release`

/** Ubuntu's resolv.conf lists only the stub resolver of systemd-resolved, which pods cannot reach. */
const stubResolver = `servers=$(sed -n 's/^nameserver //p' /etc/resolv.conf | xargs)
${install('systemd-resolved needrestart')}
printf '[Resolve]\\nDNS=%s\\nFallbackDNS=\\nLLMNR=no\\nMulticastDNS=no\\n' "$servers" >/etc/systemd/resolved.conf
systemctl restart systemd-resolved
ln -sf ../run/systemd/resolve/stub-resolv.conf /etc/resolv.conf`

/** Ubuntu 22.04 ships CNI plugins 0.9.1, which support the CNI spec only up to 0.4.0. Debian 11's 0.9.0 stands in for them. */
const oldCniPlugins = `sed -n '1s/ trixie / bullseye /p' /etc/apt/sources.list >/etc/apt/sources.list.d/likeness.list
printf 'Package: %s\\nPin: release n=bullseye\\nPin-Priority: %s\\n\\n' containernetworking-plugins 1001 '*' -1 >/etc/apt/preferences.d/likeness
apt-get update -q >/dev/null`

/** In Ubuntu 24.04, needrestart restarts services after each installation without asking. */
const automaticRestarts = `echo '$nrconf{restart} = "a";' >/etc/needrestart/conf.d/likeness.conf`

export const ubuntu = (version: '22.04' | '24.04'): string => `set -e
${stubResolver}
${version === '22.04' ? oldCniPlugins : automaticRestarts}
${osRelease('ubuntu', 'debian', version)}`

/** Rocky has no containerd package. Rocky 9 packages the CNI plugins, but Rocky 10 does not. */
export const rocky = (version: '9.6' | '10.0'): string => `${install('dnf createrepo-c rpm')}
mv /usr/bin/apt-get /usr/bin/apt-get.hidden
mkdir -p /srv/rpm /etc/yum.repos.d && cd /srv/rpm
printf 'Name: containernetworking-plugins\\nVersion: 1\\nRelease: 1\\nSummary: empty\\nLicense: MIT\\n%%description\\n%%files\\n' >cni.spec
${version === '9.6' ? 'rpmbuild --quiet -bb --define "_topdir /srv/rpm" cni.spec' : ''}
createrepo_c -q /srv/rpm
printf '[base]\\nname=base\\nbaseurl=file:///srv/rpm\\n' >/etc/yum.repos.d/base.repo
${osRelease('rocky', 'rhel centos fedora', version)}`
