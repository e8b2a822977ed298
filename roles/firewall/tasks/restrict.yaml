# Decides what tsplay's own table restricts on this host.
- import_tasks: table/saved.yaml

- include_tasks: table/end-trial.yaml
  when: kube_is_server && kubeHasTable(facts.firewall) && !firewall_had.includes('api')

- include_role: { name: kube_cluster, tasks_from: steps/ports }
  when: firewall_may_restrict || firewall_table_now.stdout !== ''

# A joining node follows the members.
- name: Record whether the overlay is closed
  set_fact:
    firewall_overlay: "<%= firewall_had.includes('overlay') ? 'closed' : firewall_is_exposed && kube_installed.role !== null ? 'open' : null %>"
  when: firewall_may_restrict || firewall_table_now.stdout !== ''

- import_tasks: table/requirements.yaml
  when: firewall_required.length > 0 && (firewall_closes_more || kube_installed.role === null)

- include_tasks: table.yaml
  when: firewall_subjects.length > 0

- include_tasks: remove-restrictions.yaml
  when: firewall_subjects.length === 0 && firewall_table_now.stdout !== ''
