# Plans the changes that k3s_service has found on the hosts. upgrade.yaml sets k3s_keeps_marks.
- import_role: { name: kube_plan, tasks_from: make }
  vars:
    kube_plan_stage: prepared
    kube_request:
      converges: true
      phases:
        - "<%= kubePhase('k3s-snapshot', k3s_upgrade_saves ? [k3s_snapshot_host ?? k3s_server_releases[0].name] : [], { action: 'snapshot' }) %>"
        - name: k3s-servers
          changes: <%= k3s_servers.filter(host => ansible_play_hosts.includes(host)).map(host => hostvars[host].k3s_due.change) %>
        - name: k3s-agents
          changes: <%= k3s_agents.filter(host => ansible_play_hosts.includes(host)).map(host => hostvars[host].k3s_due.change) %>
        - "<%= kubeMarksPhase(kube_spec, kube_state, vars.k3s_keeps_marks ? [] : ansible_play_hosts) %>"

- name: Announce the wait for the cloud controller
  debug: { msg: 'new nodes stay tainted, and their start can wait, until your cloud controller has initialized them: install it with extra_manifests' }
  run_once: true
  when: k3sAwaitsCloudController(k3s_cloud_controller, k3s_server_settings, ansible_play_hosts, hostvars)
