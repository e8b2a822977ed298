- include_role: { name: kube_cluster, tasks_from: steps/ports }

- name: Plan what to check on the host
  kube_preflight_targets: { ports: <%= kube_ports %>, peers: <%= preflight_peers %> }
  register: preflight_targets

- name: Check ports, disk space, kernel modules and connections
  script: probe.sh <%= preflight_probe_args.map(quote).join(' ') %>
  changed_when: false
  check_mode: false
  register: preflight_probe

- include_role: { name: container_runtime, tasks_from: offered }
  when: facts.package_manager === 'dnf'
