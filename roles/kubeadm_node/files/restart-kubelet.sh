#!/bin/sh
systemctl daemon-reload
systemctl restart kubelet
[ -n "$(components)" ] || exit 0

# A new kubelet version may assign new IDs to the static pods, and then replaces them some time after it starts.
# Wait for the new pods: the old ones still report healthy, so the next server would restart too early.
is_current() {
  [ -n "$1" ] && grep -qF -e "$config_hashes" "/proc/$1/cgroup"
}
runs_current_pods() {
  client=/etc/kubernetes/pki/apiserver-kubelet-client
  config_hashes=$(curl -fs --noproxy '*' --max-time "${request_limit:?}" --insecure --cert $client.crt --key $client.key https://127.0.0.1:10250/pods |
    grep -o '"kubernetes.io/config.hash":"[0-9a-f]*' | cut -d '"' -f 4)
  [ -n "$config_hashes" ] || return 1
  for component in $(components); do is_current "$(process_of "$component")" || return 1; done
}
wait_until 'the new kubelet runs the control plane' runs_current_pods
wait_for_components
wait_for_leaders
