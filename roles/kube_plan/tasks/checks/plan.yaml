- name: Repeat the checks of an earlier run
  vars: { tsplay_topic: step }
  kube_check_step: { phase: check-nodes, note: <%= kube_unfinished_note %> }
  changed_when: ansible_check_mode

- import_role: { name: kube_plan }
  when: ansible_check_mode
