- name: Check that the host has no other distribution
  assert:
    code: other-distribution
    that: kube_other_distribution === null
    fail_msg: this host has <%= kube_other_distribution ?? '' %>, so it is not reset
    setting: distribution
    remedies:
      - { text: Set in the inventory, lines: ["distribution: <%= kube_other_distribution ?? '' %>"] }
    quiet: true

- name: Look for an installation
  stat: { path: <%= kubeadm_paths.config %> }
  register: kubeadm_installed

- name: Remove the virtual address of the API
  include_role: { name: api_vip, tasks_from: remove }
  when: facts.api_vip

- name: Remove Kubernetes
  when: kubeadm_installed.stat.exists || facts.kubeadm.foreign
  block:
    - name: Check that the host was identified, and show its volumes
      include_role: { name: kube_remove, tasks_from: reset/wiping }

    - name: Remove the pods and the data of the node
      include_tasks: reset/clean.yaml
      when: facts.kubeadm.role !== null

    - name: Remove the packages
      include_tasks: reset/packages.yaml
      when: kubeadm_install === 'packages'

    - name: Remove the binaries, pod network and configuration
      vars: { tsplay_changes: ["remove the binaries, pod network and configuration"] }
      kubeadm_step: { src: uninstall.sh, argv: [<%= kubeadm_bin_dir %>], installation: <%= kubeadm_installation %> }

- name: Remove the rules of the firewall
  include_role: { name: firewall, tasks_from: remove }
