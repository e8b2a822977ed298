# Runs on all nodes, and on the hosts that recall.yaml has added: those that have left the inventory, but whose nodes still work.
# Such a node stays until the others have changed. Until then it must admit new nodes, and leave the virtual address to the others.
- import_tasks: identify.yaml

- name: Prepare the node for the changes of the others
  vars: { kube_runs_departed_node: <%= kube_last_removal.confirmed.includes(inventory_hostname) %> }
  when: kube_runs_departed_node
  block:
    # The inventory no longer has them.
    - name: Keep the settings of the node
      set_fact: { kube_keeps_settings: true }

    - name: Release the virtual address
      include_role: { name: api_vip, tasks_from: remove }
      when: facts.api_vip

    - name: Admit the hosts that will join
      import_role: { name: firewall }
      vars: { firewall_seen: <%= Object.keys(kube_state.hosts) %>, firewall_closes_more: false }

# The next plays must not configure them. remove-last.yaml adds them again.
- name: Take these hosts out of the run
  kube_forget_hosts: { hosts: <%= kube_former_names %> }
