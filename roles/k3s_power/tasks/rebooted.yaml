- include_role: { name: k3s_health, tasks_from: outside }
  when: k3s_api_host === null

- name: Check that the cluster is up and the node is registered
  assert:
    that: k3s_api_host !== null && (k3s_known_node !== null || !k3s_is_node)
    fail_msg: "<%= k3s_api_host === null ? k3s_no_server_message : 'the cluster has no node ' + k3s_node_name %>"
  vars:
    k3s_no_server_message: >-
      no server answers: a reboot could stop the rest of the cluster. Look at status.yaml, and start the servers with start.yaml

# Records older than twelve hours are ignored.
- name: Check whether an interrupted run has rebooted the host
  shell: |
    file=<%= quote(k3s_reboot_file) %>
    [ "$(cat "$file" 2>/dev/null)" = "$(cat /proc/sys/kernel/random/boot_id)" ] && find "$file" -mmin -720
    exit 0
  check_mode: false
  changed_when: false
  register: k3s_rebooted_before

- include_role: { name: kube_node, tasks_from: before }
  vars: { cluster_node_action: reboot }
  when: cluster_before_node !== null && k3s_maintenance_due

- import_tasks: spare.yaml
  when: k3s_maintenance_due

- include_role: { name: k3s_node_name }
  vars: { k3s_reboots: true }
  when: k3s_maintenance_due

- name: Reboot the host, and always uncordon its node
  block:
    - name: Cordon the node
      k8s_node:
        name: <%= k3s_node_name %>
        labels: "<%= ({ [k3s_cordon_label]: 'reboot' }) %>"
        schedulable: false
        kubectl: <%= k3s_kubectl %>
        timeout: <%= 60 * cluster_timeout_factor %>
      delegate_to: <%= k3s_api_host %>
      when: k3s_is_node && k3s_maintenance_due && !k3s_cordoned_by_others

    - name: Drain the node
      k8s_node:
        name: <%= k3s_node_name %>
        drain: >-
          <%= kubeDrainOptions({ k3s_drain: kube_drain, k3s_drain_timeout: cluster_drain_timeout }) %>
        kubectl: <%= k3s_kubectl %>
        timeout: <%= 60 * cluster_timeout_factor %>
      delegate_to: <%= k3s_api_host %>
      when: k3s_is_node && k3s_maintenance_due && drain

    - include_role: { name: kube_patch, tasks_from: install }
      when: vars.kube_patch?.due === true

    - name: Reboot the host
      reboot:
        reboot_timeout: <%= cluster_reboot_timeout %>
        test_command: "<%= facts.init === 'openrc' ? 'rc-service ' + k3s_unit + ' status' : 'systemctl is-active --quiet ' + k3s_unit %>"
      when: k3s_should_reboot

    - name: Read the boot time
      shell: echo "$(($(date +%s) - $(cut -d . -f 1 /proc/uptime)))"
      check_mode: false
      changed_when: false
      register: k3s_boot_time

    - import_tasks: ready.yaml
      vars: { k3s_ready_since: <%= Number(k3s_boot_time.stdout) %> }

    - name: Record that the host was rebooted
      shell: umask 077; cat /proc/sys/kernel/random/boot_id >"$file"
      environment: { file: <%= k3s_reboot_file %> }
      changed_when: false
      when: k3s_should_reboot
  always:
    - name: Uncordon the node
      k8s_node:
        name: <%= k3s_node_name %>
        labels: "<%= ({ [k3s_cordon_label]: null }) %>"
        schedulable: true
        kubectl: <%= k3s_kubectl %>
        timeout: <%= 60 * cluster_timeout_factor %>
      delegate_to: <%= k3s_other_api_host %>
      register: k3s_uncordoned
      until: "!k3s_uncordoned.failed"
      retries: <%= cluster_api_timeout %>
      delay: 1
      when: k3s_is_node && !k3s_cordoned_by_others

- include_role: { name: kube_node, tasks_from: after }
  vars: { cluster_node_action: reboot }
  when: cluster_after_node !== null && (k3s_maintenance_due || k3s_rebooted_before.stdout !== '')

- include_role: { name: kube_patch, tasks_from: finish }
  when: vars.kube_patch?.due === true
