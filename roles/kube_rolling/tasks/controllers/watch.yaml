# A crash on any server ends the wait, so no module on one host can do it. kube_proof_limits bounds the repetitions.
- import_tasks: look.yaml
  vars: { kube_looked_at: <%= kube_unproven_servers %>, kube_watches_leases: true, kube_earlier_proof: <%= kube_proof %> }

- include_tasks: watch.yaml
  when: kube_proof.verdict === 'waiting'
