# Skip a host that an interrupted run has rebooted within the last twelve hours.
- name: Check whether an interrupted run has rebooted the host
  inspect:
    script: 'cmp -s "$1" /proc/sys/kernel/random/boot_id && find "$1" -mmin -720; exit 0'
    argv: [/etc/kubernetes/tsplay/rebooted]
  register: kubeadm_rebooted

- name: Reboot the node
  when: vars.kube_patch?.due ?? (kubeadm_rebooted.stdout === '' && facts.uptime_s >= Number(vars.min_uptime ?? 0))
  vars:
    cluster_node_action: reboot
    # patch.yaml reboots the host only if the updates require it.
    kubeadm_should_reboot: <%= vars.kube_patch_reboot?.stdout !== '' %>
  block:
    - include_role: { name: kube_node, tasks_from: before }
      when: cluster_before_node !== null

    - include_role: { name: kubeadm_cluster, tasks_from: quorum }

    - include_tasks: drain.yaml
      vars: { kube_stops_pods: true }
      when: toBool(vars.drain ?? false)

    - include_role: { name: kube_patch, tasks_from: install }
      when: vars.kube_patch !== undefined

    - name: Reboot the host
      reboot: { reboot_timeout: <%= vars.cluster_reboot_timeout ?? 600 * cluster_timeout_factor %>, test_command: systemctl is-active --quiet kubelet }
      when: kubeadm_should_reboot

    - name: Wait for the control plane of the host
      kubeadm_step: { src: rebooted.sh, installation: <%= kubeadm_installation %> }
      changed_when: false

    - name: Read the boot time
      inspect: { script: 'echo "$(($(date +%s) - $(cut -d . -f 1 /proc/uptime)))"' }
      register: kubeadm_boot

    - name: Wait until the node is Ready
      k8s_wait: { node: <%= kubeadm_node_name %>, ready: true, since: <%= Number(kubeadm_boot.stdout) %>, kubectl: <%= kubeadm_kubectl %>, timeout: <%= kubeadm_timeout %> }
      delegate_to: <%= kubeadm_other_server %>

    - include_role: { name: kube_node, tasks_from: uncordon }
      vars: { kube_other_api_host: <%= kubeadm_other_server %> }
      when: toBool(vars.drain ?? false)

    - name: Record that the host was rebooted
      shell: mkdir -p /etc/kubernetes/tsplay && cat /proc/sys/kernel/random/boot_id >/etc/kubernetes/tsplay/rebooted
      changed_when: false
      when: kubeadm_should_reboot

    - include_role: { name: kube_node, tasks_from: after }
      when: cluster_after_node !== null

- include_role: { name: kube_patch, tasks_from: finish }
  when: vars.kube_patch?.due === true
