# The turn of this server has failed, and it has had its own rollback. After a crash of the controllers, the other servers need theirs.
- import_tasks: look.yaml
  vars: { kube_looked_at: <%= kube_unproven_servers %>, kube_watches_leases: false, kube_earlier_proof: null }

- name: Record the rollback of this server
  kube_unproven: { dir: <%= kube_paths.config %>, state: undone }
  changed_when: false
  when: vars.kube_rollback === 'done'

- include_tasks: fail.yaml
  when: kube_proof.verdict === 'crashed' && kube_unproven_servers.some(host => host !== inventory_hostname)
