- include_tasks: check-ca.yaml
  when: k3s_ca_requested

- name: Check whether an interrupted run already rotated the certificates
  stat: { path: <%= k3s_rotation_file %> }
  register: k3s_rotation_stat

- import_role: { name: kube_plan, tasks_from: make }
  vars:
    kube_request:
      batch: <%= vars.batch ?? null %>
      phases: <%= k3s_phases.flatMap(phase => k3sHealthyFirst(kube_state, phase)) %>
    k3s_phases: "<%= [...k3s_ca_requested ? k3s_ca_phases : [], k3sRotationPhase(k3s_rotates ? k3s_installed_hosts : [], hostvars, k3s_servers, kube_answering)] %>"
    k3s_installed_hosts: <%= kubeInstalled(kube_state, ansible_play_hosts) %>
    k3s_ca_phases: <%= k3sCaPhases(kube_spec, k3s_installed_hosts, hostvars, k3s_ca_options) %>
    k3s_ca_options: "<%= { first: k3s_ca_first_server, disruptive: k3s_ca_is_disruptive, newKey: service_account_key, hasCas: ca_dir !== null } %>"
