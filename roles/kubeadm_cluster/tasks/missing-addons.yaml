# kubeadm installs its addons with each upgrade, and with each change of the cluster's settings.
- name: Look for kube-proxy and CoreDNS
  command:
    argv: "<%= [...hostvars[kubeadm_api_host].kubeadm_kubectl_argv, ...kubeadm_addon_query, `--request-timeout=${30 * cluster_timeout_factor}s`] %>"
  vars: { kubeadm_addon_query: [get, daemonset/kube-proxy, deployment/coredns, --namespace=kube-system, --ignore-not-found, --output=name] }
  delegate_to: <%= kubeadm_api_host %>
  run_once: true
  check_mode: false
  changed_when: false
  register: kubeadm_found_addons

- name: Plan the addons that come back
  kube_plan_extras: <%= kubeadmMissingAddons(hostvars[kubeadm_api_host].kubeadm_settings, kubeadm_found_addons.stdout_lines) %>
  run_once: true
