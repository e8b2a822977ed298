- name: Check that the servers were reset
  fail:
    code: reset-incomplete
    msg: a server was not reset, so etcd keeps its data
    remedies:
      - { text: Repeat the command, repeat: true }
  run_once: true
  when: kubeadm_etcd_plan.steps.length > 0 && !kubeadm_servers.every(host => ansible_play_hosts.includes(host))

- name: Remove etcd
  when: kubeadm_etcd_plan.steps.some(step => step.hosts.includes(inventory_hostname))
  block:
    - include_role: { name: firewall, tasks_from: remove }

    - include_tasks: steps.yaml
      vars: { kubeadm_etcd_actions: [wipe] }

    - name: Delete the directory of the steps
      file: { path: /run/tsplay-kubeadm, state: absent }
