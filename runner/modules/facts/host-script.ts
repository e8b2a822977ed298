/** Shell functions for the `min`, `virtual` and `local` groups. The main script defines `has`, `say` and `show`. */
export const hostScript = `facts_min() {
  say time; date '+%s%N %Z %z'
  say os; show /etc/os-release || show /usr/lib/os-release
  say debian_version; show /etc/debian_version
  say python; [ -x /usr/bin/python3 ] && readlink -f /usr/bin/python3
  say kernel_version; show /proc/sys/kernel/version
  say loadavg; show /proc/loadavg
  say kernel; show /proc/sys/kernel/osrelease || uname -r
  say machine; uname -m
  say init
  if [ -d /run/systemd/system ]; then echo systemd
  elif [ -d /run/openrc ]; then echo openrc
  else show /proc/1/comm
  fi
  say package_manager
  for tool in apt-get zypper dnf yum pacman apk; do
    if has "$tool"; then echo "$tool"; break; fi
  done
  say cgroup_mounts; grep -E ' cgroup2? ' /proc/mounts
  say cgroup_controllers; show /sys/fs/cgroup/cgroup.controllers; show /sys/fs/cgroup/unified/cgroup.controllers
  say cgroups; show /proc/cgroups
  say cmdline; show /proc/cmdline
  say uptime; show /proc/uptime
  say hostname; show /proc/sys/kernel/hostname || uname -n
  say fqdn; if has timeout; then timeout 2 hostname -f 2>/dev/null; fi
  say machine_id; show /etc/machine-id || show /var/lib/dbus/machine-id
  say boot_id; show /proc/sys/kernel/random/boot_id
  say selinux
  # Without a policy, every process has the context "kernel".
  if [ -e /sys/fs/selinux/enforce ] && ! grep -qa '^kernel' /proc/self/attr/current; then show /sys/fs/selinux/enforce; fi
  say apparmor; show /sys/module/apparmor/parameters/enabled
  ids=$(id)
  say user; printf '%s\\n' "$ids" "\${HOME-}"
  # Print only the entry of the current user, because a host may have thousands of accounts.
  own=\${ids#*'('}
  own=\${own%%')'*}
  say accounts
  while IFS= read -r line; do
    case $line in "$own":*) printf '%s\\n' "$line"; break ;; esac
  done 2>/dev/null </etc/passwd
  say path; printf '%s\\n' "\${PATH-}"
  # Prefix each line with "|", so that it cannot be mistaken for a section header.
  say environment; (PATH=$own_path; export PATH; unset own_path; command env) | sed 's/^/|/'
  say ssh_host_keys
  for key in /etc/ssh/ssh_host_*_key.pub; do [ -r "$key" ] && printf '%s ' "$key" && show "$key"; done
}
facts_virtual() {
  say virtualization; has systemd-detect-virt && systemd-detect-virt 2>/dev/null
  say container
  if [ -e /run/systemd/container ]; then show /run/systemd/container
  elif [ -e /.dockerenv ]; then echo docker
  elif [ -e /run/.containerenv ]; then echo podman
  else tr '\\000' '\\n' 2>/dev/null </proc/1/environ | sed -n 's/^container=//p'
  fi
  say product; show /sys/class/dmi/id/sys_vendor; show /sys/class/dmi/id/product_name
}
# Prints custom facts: the output of each executable, or the content of each plain file. Lines are prefixed with "|", so that
# they cannot be mistaken for delimiters. The last line has the exit code, and is missing if the output was truncated.
facts_local() {
  say local
  for fact in "$fact_path"/*.fact /etc/tsplay/facts.d/*.fact; do
    [ -f "$fact" ] || continue
    name=\${fact##*/}
    case $name in *'
'*) continue ;; esac
    echo "fact \${name%.fact}"
    {
      if [ ! -x "$fact" ]; then cat <"$fact"
      elif has timeout; then timeout 10 "$fact"
      else "$fact"
      fi
      printf '\\n%s\\n' "status $?"
    } </dev/null 2>/dev/null | head -c 65536 | sed 's/^/|/'
    echo
  done
}
`
