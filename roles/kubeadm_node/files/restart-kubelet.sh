#!/bin/sh
systemctl daemon-reload
systemctl restart kubelet
[ -n "$(components)" ] || exit 0

# A kubelet of another release may give static pods other IDs, and replaces them a while after its start. Until then, the old ones
# look healthy, and the next server would restart too early.
is_current() {
  [ -n "$1" ] && grep -qF -e "$ids" "/proc/$1/cgroup"
}
runs_current_pods() {
  client=/etc/kubernetes/pki/apiserver-kubelet-client
  ids=$(curl -fs --noproxy '*' --max-time 10 --insecure --cert $client.crt --key $client.key https://127.0.0.1:10250/pods |
    grep -o '"kubernetes.io/config.hash":"[0-9a-f]*' | cut -d '"' -f 4)
  [ -n "$ids" ] || return 1
  for component in $(components); do is_current "$(process_of "$component")" || return 1; done
}
wait_until 'the new kubelet runs the control plane' runs_current_pods
wait_for_components
wait_for_leader
