/**
 * Shell functions for the `firewall` group. The main script defines `has` and `say`. They use iptables-save because
 * `iptables -S` would load or create the table. Legacy iptables is queried only if the kernel already has the table.
 */
export const servicesScript = `states=
# Sets $state to the state of a unit. One cached call covers all units, because systemctl costs as much as five other programs.
unit_state() {
  [ -n "$states" ] || states=$(systemctl is-active firewalld nftables 2>/dev/null)
  # shellcheck disable=SC2086 # word splitting is intended
  set -- "$1" $states
  case $1 in
    firewalld) state=\${2-} ;;
    nftables) state=\${3-} ;;
  esac
}
facts_firewall() {
  say ufw; if has ufw; then echo there; grep '^ENABLED' /etc/ufw/ufw.conf 2>/dev/null; fi
  say firewalld; if has firewall-cmd; then echo there; has systemctl && unit_state firewalld && echo "$state"; fi
  say nftables; if has nft; then echo there; has systemctl && unit_state nftables && echo "$state"; fi
  say nft_tables; has nft && nft list tables 2>/dev/null
  say iptables; iptables=$(has iptables && iptables --version 2>/dev/null); echo "$iptables"
  say iptables_filter
  if has iptables && has iptables-save; then
    case $iptables in
      *nf_tables*) iptables-save -t filter 2>/dev/null ;;
      *) grep -qx filter /proc/net/ip_tables_names 2>/dev/null && iptables-save -t filter 2>/dev/null ;;
    esac | sed -n '/^:\\(INPUT\\|FORWARD\\|OUTPUT\\) /p;s/^-A .*/rule/p' | sort | uniq -c
  fi
}
`
