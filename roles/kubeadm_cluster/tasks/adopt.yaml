- name: Name the step
  set_fact: { tsplay_step: [adopt, <%= inventory_hostname %>] }

- name: Plan the adoption
  kube_plan_step: { action: adopt, settings: "<%= kubeadm_adoption.changes[inventory_hostname] %>" }
  when: ansible_check_mode

- name: Back up the node configuration and adopt the node
  vars: { tsplay_changes: [save the configuration of the node] }
  kubeadm_step:
    src: adopt.sh
    argv: ["<%= kubeadmAdoptedConfig({ kubeadm_settings, kubeadm_state }) %>"]
    after: <%= kubeadm_state %>
    installation: <%= kubeadm_installation %>
