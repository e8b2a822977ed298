# Servers are installed one at a time, but a stopped server can start only if etcd has a quorum. Failures are ignored here:
# the installation that follows either fixes the server's configuration or reports the error.
- include_role: { name: k3s_cluster, tasks_from: node-name }

- name: Start the stopped servers at the same time
  k3s_start: { unit: <%= k3s_unit %>, data_dir: <%= k3s_data_dir %>, timeout: <%= vars.k3s_start_timeout ?? 600 * cluster_timeout_factor %> }
  when: facts.k3s.role === 'server' && facts.k3s.service !== 'active'
  failed_when: false
  register: k3s_started_together

- name: Name the step
  set_fact: { tsplay_step: [start, <%= inventory_hostname %>] }
  when: k3s_started_together.changed

- name: Record the start for the plan
  kube_plan_step: { action: start, note: 'all at once: etcd has no majority' }
  when: ansible_check_mode && k3s_started_together.changed

- name: Refresh the k3s facts
  setup: { gather_subset: ['!all', '!min', k3s], gather_timeout: <%= cluster_facts_timeout %> }

- import_role: { name: kube_cluster, tasks_from: survey/api }
