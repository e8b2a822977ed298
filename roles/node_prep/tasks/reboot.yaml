- name: Check that this host may be rebooted
  assert:
    code: needs-reboot
    that: kube_installed.service !== 'active' && node_prep_reboot
    fail_msg: this host must reboot to apply the changes
    remedies:
      - { text: Reboot it, command: reboot, limit: <%= inventory_hostname %> }
      - { text: Then continue, repeat: true }

- name: Name the step
  set_fact: { tsplay_step: [reboot, <%= inventory_hostname %>] }

- name: Plan the reboot
  kube_plan_step: { action: reboot }
  when: ansible_check_mode

- name: Reboot the host
  vars: { tsplay_topic: step }
  reboot: { reboot_timeout: <%= node_prep_reboot_timeout %> }

- name: Gather facts again
  setup: { gather_timeout: <%= cluster_facts_timeout %> }
