- name: Change the cgroup driver
  when: kubeadm_changes_driver
  block:
    - name: Stop the kubelet and its pods
      vars: { tsplay_changes: [stop kubelet and its pods] }
      kubeadm_step: { src: remove-pods.sh, argv: [<%= container_runtime %>], before: { driver: changing }, installation: <%= kubeadm_installation %> }

    - include_role: { name: cgroup_driver }
      vars: { cgroup_driver_rolls: true, kube_drained_before: true }

    # The runtime keeps track of the removed pods until it restarts.
    - name: Restart the container runtime
      service: { name: <%= container_runtime %>, state: restarted }

    # cri-dockerd reads the driver from Docker only at its start. Its unit is cri-docker, or cri-dockerd with kubespray.
    - name: Restart cri-dockerd
      vars: { tsplay_changes: [restart cri-dockerd] }
      command: { argv: [systemctl, try-restart, 'cri-docker*.service'] }
      when: container_runtime === 'docker'

- name: Update the kubelet configuration with kubeadm
  vars: { tsplay_changes: [change the configuration of the kubelet] }
  kubeadm_step: { src: kubelet-config.sh, installation: <%= kubeadm_installation %> }
  when: kubeadm_is_upgrade || kubeadm_state.kubelet_patches !== kubeadm_wanted.kubelet_patches

- import_tasks: kubelet-files.yaml

- include_role: { name: kubeadm_node, tasks_from: install/activate }
  vars: { kubeadm_activated: <%= kubeadm_node_programs %> }
  when: kubeadm_is_upgrade || !kubeadm_state.adopted

- name: Restart the kubelet
  vars: { tsplay_changes: [restart kubelet] }
  kubeadm_step: { src: restart-kubelet.sh, before: { kubelet: null }, installation: <%= kubeadm_installation %> }
  register: kubeadm_restarted
