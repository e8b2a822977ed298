/**
 * The groups `firewall` and `k3s`. Functions of sh; `has` and `say` are the script's. iptables-save reads without loading or
 * making a table, as `iptables -S` would; the older kind is only asked where the kernel has the table already.
 */
export const servicesScript = `states=
# Sets $state to that of a unit. To ask systemd costs as much as five other programs, so it is asked once for all of them.
unit_state() {
  [ -n "$states" ] || states=$(systemctl is-active firewalld nftables k3s k3s-node k3s-agent 2>/dev/null)
  # shellcheck disable=SC2086 # a word each
  set -- "$1" $states
  case $1 in
    firewalld) state=\${2-} ;;
    nftables) state=\${3-} ;;
    k3s) state=\${4-} ;;
    k3s-node) state=\${5-} ;;
    k3s-agent) state=\${6-} ;;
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
facts_k3s() {
  say k3s
  k3s=$(command -v k3s || sed -n 's|^ExecStart=\\(/[^ ]*/k3s\\) .*|\\1|p' /etc/systemd/system/k3s*.service 2>/dev/null | head -n 1)
  release=
  for file in "\${k3s%/*}"/k3s-v*; do
    # A release has this name once it has said its version. To start it costs more than all other facts together. One that
    # was written over since k3s was last started is asked again.
    # shellcheck disable=SC3012,SC3013 # dash, bash and busybox have both
    if [ "$file" -ef "$k3s" ] && [ /etc/rancher/k3s/.tsplay-loaded -nt "$file" ]; then release=\${file##*/k3s-}; fi
  done
  if [ -n "$release" ]; then echo "k3s version $release"
  elif [ -n "$k3s" ]; then
    if has timeout; then timeout 10 "$k3s" --version 2>/dev/null; else "$k3s" --version 2>/dev/null; fi
  fi
  say k3s_config; grep -E '^(server|node-ip|flannel-iface): ' /etc/rancher/k3s/config.yaml 2>/dev/null
  say k3s_service
  for service in k3s k3s-node k3s-agent; do
    if [ -e "/etc/systemd/system/$service.service" ]; then
      unit_state "$service"
      echo "$service $state"
    elif [ -e "/etc/init.d/$service" ]; then
      if rc-service "$service" status >/dev/null 2>&1; then echo "$service active"; else echo "$service inactive"; fi
    fi
  done
}
`
