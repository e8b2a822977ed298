# Waits until a changed server has led the controllers and lasted. One host runs this for all servers.
- import_tasks: controllers/look.yaml
  vars: { kube_looked_at: <%= kube_unproven_servers %>, kube_watches_leases: true, kube_earlier_proof: null }

- name: Repeat the wait of an earlier run
  when: kube_repeats_proof
  block:
    - name: Add the wait to the plan
      vars: { tsplay_topic: step }
      kube_check_step: { phase: check-controllers, note: 'unfinished: the controllers of changed servers' }
      changed_when: ansible_check_mode

    - include_role: { name: kube_plan }
      when: ansible_check_mode

- include_tasks: controllers/watch.yaml
  when: kube_proof.verdict === 'waiting' && !ansible_check_mode

- include_tasks: controllers/fail.yaml
  when: "['crashed', 'timeout'].includes(kube_proof.verdict) && !ansible_check_mode"

- name: Accept the change
  when: kube_proof.verdict === 'proven' && !ansible_check_mode
  block:
    - name: Delete the previous files of the servers
      kube_checkpoint: { dir: <%= kube_paths.config %>, part: controllers, state: absent }
      loop: <%= kube_unproven_servers %>
      delegate_to: <%= item %>
      changed_when: false

    - name: Remember that the controllers have run
      set_fact: { kube_awaits_proof: false }
      loop: <%= kube_unproven_servers %>
      delegate_to: <%= item %>
      delegate_facts: true

- name: Keep the previous files while another server leads
  when: kube_proof.verdict === 'standby'
  block:
    - name: Record that the servers stand by
      kube_unproven: { dir: <%= kube_paths.config %>, state: standby }
      loop: <%= kube_unproven_servers %>
      delegate_to: <%= item %>
      changed_when: false
      when: "!ansible_check_mode"

    - name: Say that the controllers have not run
      kube_plan_extras: { warnings: <%= kubeStandbyWarnings(kube_looks) %>, code: unproven }

    - include_role: { name: kube_plan, tasks_from: update }
