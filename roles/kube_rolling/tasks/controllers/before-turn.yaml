# The restart of a server moves the leases. If a changed server has crashed with them, no further one may stop.
- import_tasks: look.yaml
  vars:
    kube_looked_at: <%= kube_unproven_servers.filter(host => !kubeAwaitingServers(vars.kube_plan, kube_phase, kube_turn, hostvars).includes(host)) %>
    kube_watches_leases: false
    kube_earlier_proof: null

- include_tasks: fail.yaml
  when: kube_proof.verdict === 'crashed'

- name: Take the turn for failed until its end
  set_fact: { kube_turn_has_failed: true }
