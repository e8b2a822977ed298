- include_role: { name: kube_node, tasks_from: before }
  vars: &action { cluster_node_action: "<%= kubeadm_is_upgrade ? 'upgrade' : 'restart' %>" }
  when: cluster_before_node !== null

- include_role: { name: kubeadm_cluster, tasks_from: quorum }

- include_tasks: drain.yaml
  vars: { kube_stops_pods: <%= kubeadm_changes_driver %> }
  when: kubeadm_needs_drain

- name: Change the cgroup driver
  when: kubeadm_changes_driver
  block:
    - name: Stop the kubelet and its pods
      kubeadm_step: { src: remove-pods.sh, argv: [<%= container_runtime %>], before: { driver: changing }, installation: <%= kubeadm_installation %> }

    - include_role: { name: cgroup_driver }
      vars: { cgroup_driver_rolls: true, kube_drained_before: true }

    # The runtime keeps track of the removed pods until it restarts.
    - name: Restart the container runtime
      service: { name: <%= container_runtime %>, state: restarted }

    # cri-dockerd reads the driver from Docker only at its start. Its unit is cri-docker, or cri-dockerd with kubespray.
    - name: Restart cri-dockerd
      command: { argv: [systemctl, try-restart, 'cri-docker*.service'] }
      when: container_runtime === 'docker'

- name: Update the kubelet configuration with kubeadm
  kubeadm_step: { src: kubelet-config.sh, installation: <%= kubeadm_installation %> }
  when: kubeadm_is_upgrade || kubeadm_state.kubelet_patches !== kubeadm_wanted.kubelet_patches

- import_tasks: kubelet-files.yaml

- include_role: { name: kubeadm_install, tasks_from: activate }
  vars: { kubeadm_activated: <%= kubeadm_node_programs %> }
  when: kubeadm_is_upgrade || !kubeadm_state.adopted

- name: Plan the restart
  kube_plan_step: { action: restart, note: kubelet, settings: <%= kubeadm_planned_settings %> }
  when: ansible_check_mode

- name: Restart the kubelet
  kubeadm_step: { src: restart-kubelet.sh, before: { kubelet: null }, installation: <%= kubeadm_installation %> }
  register: kubeadm_restarted

- name: Wait until the node is Ready
  k8s_wait:
    node: <%= kubeadm_node_name %>
    ready: true
    without_network: true
    since: <%= kubeadm_restarted.began %>
    version: <%= kubeadm_release %>
    kubectl: <%= kubeadm_kubectl %>
    timeout: <%= kubeadm_timeout %>
  delegate_to: <%= kubeadm_other_server %>
  when: "!ansible_check_mode"

- include_role: { name: kube_node, tasks_from: uncordon }
  vars: { kube_other_api_host: <%= kubeadm_other_server %> }
  when: kubeadm_needs_drain

- name: Record the settings of the kubelet, and delete other releases
  kubeadm_step:
    src: prune.sh
    argv: [<%= kubeadm_release %>]
    after: <%= kubeadmParts(kubeadm_wanted, 'release driver kubelet kubelet_patches') %>
    installation: <%= kubeadm_installation %>

- include_role: { name: kube_node, tasks_from: after }
  vars: *action
  when: cluster_after_node !== null
