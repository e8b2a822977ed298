# The interfaces, packet filter rules and routes of k3s.

interfaces() {
  for path in /sys/class/net/*; do
    link=${path##*/}
    case $link in
      cni0 | flannel.1 | flannel-v6.1 | kube-ipvs0 | flannel-wg | flannel-wg-v6) echo "$link" ;;
      nodelocaldns) echo "$link" | if_requested cni ;;
      cali* | vxlan.calico | vxlan-v6.calico) echo "$link" | filter_plugin calico ;;
      cilium_* | lxc_health | lxc????????????) echo "$link" | filter_plugin cilium ;;
      kube-bridge) echo "$link" | filter_plugin kube-router ;;
      weave) echo "$link" | if_requested weave ;;
      *) if [ -e "/sys/class/net/cni0/lower_$link" ]; then echo "$link"; fi ;;
    esac
  done | filter_shared
}

# Matches k3s rules by chain, jump target or comment prefix only, because unrelated rules may contain the same words elsewhere.
rules_pattern() {
  chains=
  case $has_k3s$has_other_kubelet$also in yesno* | yesyes*,kubelet,*) chains='|KUBE-|CNI-|FLANNEL-' ;; esac
  case $also in *,calico,*) chains="$chains|cali-" ;; esac
  case $has_k3s$has_other_kubelet$also in yesno* | *,cilium,*) chains="$chains|CILIUM_|OLD_CILIUM_" ;; esac
  case $also in *,weave,*) chains="$chains|WEAVE" ;; esac
  [ -n "$chains" ] || return
  comment=
  case $chains in *KUBE-*) comment='|--comment "?(flannel|KUBE-ROUTER)' ;; esac
  echo "^:(${chains#|})|-[Ajg] (${chains#|})$comment"
}

rules() {
  pattern=$(rules_pattern)
  [ -n "$pattern" ] || return
  for family in iptables ip6tables; do
    count=$("$family-save" 2>/dev/null | grep -cE -e "$pattern")
    if [ "${count:-0}" -gt 0 ]; then echo "$family"; fi
  done
}

tables() {
  for table in 'ip kube-proxy' 'ip6 kube-proxy' 'ip flannel-ipv4' 'ip6 flannel-ipv6'; do
    # shellcheck disable=SC2086 # two words
    if nft list table $table >/dev/null 2>&1; then echo "$table"; fi
  done | filter_shared
}

sets() {
  ipset list -n 2>/dev/null | while IFS= read -r set; do
    case $set in
      KUBE-* | inet6:KUBE-*) echo "$set" ;;
      cali*) echo "$set" | if_requested calico ;;
      kube-router-*) echo "$set" | if_requested kube-router ;;
    esac
  done | filter_shared
}

# With vpn-auth, k3s advertises the pod networks to Tailscale, replacing all other advertised routes.
routes() {
  if command -v tailscale >/dev/null 2>&1 && grep -qrsE 'vpn-auth|K3S_VPN_AUTH' "$root/etc/rancher/k3s" "$unit_dir"/k3s*; then echo tailscale; fi
  # With host-gw, the routes to the pods of other nodes use the host's own interface, so they outlast those of flannel.
  sed -n 's/^FLANNEL_\(IPV6_\)\{0,1\}NETWORK=//p' "$root/run/flannel/subnet.env" 2>/dev/null | tr , '\n' | while read -r network; do
    case $network in *:*/*) family=-6 ;; */*) family=-4 ;; *) continue ;; esac
    ip "$family" route show root "$network" | grep -vE ' (proto |dev flannel)' | sed -n 's/^\([^ ]* via [^ ]*\) .*/\1/p'
  done | filter_shared
}

# Called first, as the k3s docs advise: without the Cilium agent, its interfaces can make the host unreachable.
remove_cilium_interfaces() {
  removable interfaces | grep '^cilium_' | while read -r link; do ip link delete "$link" 2>/dev/null; done
}

remove_network() {
  removable interfaces | while read -r link; do ip link delete "$link"; done
  # Reload all other rules unchanged, including their counters.
  removable rules | while read -r family; do
    "$family-save" -c | grep -vE -e "$(rules_pattern)" | "$family-restore" -c
  done
  # shellcheck disable=SC2086 # two words
  removable tables | while read -r table; do nft delete table $table; done
  removable sets | while IFS= read -r set; do ipset destroy "$set"; done
  removable routes | while read -r target _ gateway; do
    if [ "$target" = tailscale ]; then tailscale set --advertise-routes=; else ip route del "$target" via "$gateway"; fi
  done
}
