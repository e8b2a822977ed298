- name: Check that the host has no other distribution
  assert:
    that: kube_other_distribution === null
    fail_msg: this host has <%= kube_other_distribution ?? '' %>, so it is not reset
    setting: distribution
    remedies:
      - { text: Set in the inventory, lines: ["distribution: <%= kube_other_distribution ?? '' %>"] }
    quiet: true

- name: Look for an installation
  stat: { path: <%= kubeadm_paths.config %> }
  register: kubeadm_installed

- include_role: { name: api_vip, tasks_from: remove }
  when: facts.api_vip

- name: Remove Kubernetes
  when: kubeadm_installed.stat.exists || facts.kubeadm.foreign
  block:
    - include_role: { name: kube_reset, tasks_from: wiping }

    - include_tasks: clean.yaml
      when: facts.kubeadm.role !== null

    - include_tasks: packages.yaml
      when: kubeadm_install === 'packages'

    - name: Remove the binaries, pod network and configuration
      kubeadm_step: { src: uninstall.sh, argv: [<%= kubeadm_bin_dir %>], installation: <%= kubeadm_installation %> }

- include_role: { name: firewall, tasks_from: remove }
