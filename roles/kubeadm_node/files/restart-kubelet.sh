#!/bin/sh
systemctl daemon-reload
systemctl restart kubelet
# A kubelet that rejects its settings ends at once, and its node stays Ready for 50 s.
for _ in 1 2 3 4 5 6 7 8 9 10; do
  sleep 0.3
  systemctl is-active --quiet kubelet || { echo 'the kubelet has ended'; exit 1; }
  if curl -fs --noproxy '*' --max-time "${request_limit:?}" http://127.0.0.1:10248/healthz >/dev/null; then break; fi
done
[ -n "$(components)" ] || exit 0

# A new kubelet version may assign new IDs to the static pods, and then replaces them some time after it starts.
# Wait for the new pods: the old ones still report healthy, so the next server would restart too early.
is_current() {
  [ -n "$1" ] && grep -qF -e "$config_hashes" "/proc/$1/cgroup"
}
read_pods() {
  client=/etc/kubernetes/pki/apiserver-kubelet-client
  curl -fs --noproxy '*' --max-time "${request_limit:?}" --insecure --cert $client.crt --key $client.key https://127.0.0.1:10250/pods && return
  # With serverTLSBootstrap, the handshake fails until the certificate is approved. The mirror pods get the IDs a little later.
  [ $? -eq 35 ] && sleep 15 && kube get --raw '/api/v1/namespaces/kube-system/pods?labelSelector=tier%3Dcontrol-plane'
}
runs_current_pods() {
  config_hashes=$(read_pods | grep -o '"kubernetes.io/config.hash":"[0-9a-f]*' | cut -d '"' -f 4)
  [ -n "$config_hashes" ] || return 1
  for component in $(components); do is_current "$(process_of "$component")" || return 1; done
}
wait_until 'the new kubelet runs the control plane' runs_current_pods
wait_for_components
wait_for_leaders
