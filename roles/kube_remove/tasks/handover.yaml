# A working node stays until the others have changed. Until then it must admit new nodes, and leave the virtual address to the others.
- import_tasks: identify.yaml

- name: Prepare the node for the changes of the others
  when: kube_last_removal.confirmed.includes(inventory_hostname)
  block:
    - name: Keep the settings of the node
      set_fact: { kube_keeps_settings: true }

    - include_role: { name: api_vip, tasks_from: remove }
      when: facts.api_vip

    - import_role: { name: firewall }
      vars: { firewall_seen: <%= Object.keys(kube_state.hosts) %>, firewall_closes_more: false }

- name: Take these hosts out of the run
  kube_forget_hosts: { hosts: <%= kube_former_names %> }
