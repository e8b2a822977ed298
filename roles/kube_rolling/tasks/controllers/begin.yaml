# Before the first write, so that no later run takes an interrupted change for a proven one.
- name: Keep the previous files until the controllers have run
  kube_unproven:
    dir: <%= kube_paths.config %>
    state: begun
    controllers: <%= kube_controllers %>
    part: <%= kube_checkpoint?.part ?? omit %>
    reversible: <%= kube_checkpoint?.paths.length > 0 %>
  changed_when: false

- name: Remember that the controllers have not run
  set_fact: { kube_awaits_proof: true, kube_turn_has_failed: true }
