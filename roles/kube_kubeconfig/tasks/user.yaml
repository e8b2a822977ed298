# Runs on a server whose API responds. Requires options.yaml to have run.
- name: Read the bindings, the role and the namespace
  kube_person_objects: { request: <%= k3s_person %>, kubectl: <%= kube_kubectl %>, timeout: <%= 30 * cluster_timeout_factor %> }
  register: k3s_person_found

- name: Plan the access
  set_fact: { k3s_person_plan: "<%= k3sPersonPlan(k3s_person, k3s_person_found.objects) %>" }

- name: Check that the role and the namespace exist
  assert:
    code: wrong-option
    that: k3s_person_plan.problems.length === 0
    fail_msg: <%= k3s_person_plan.problems.join('; ') %>. Nothing was changed
    quiet: true

- include_tasks: user/certificate.yaml
  when: "!k3s_person.revoke"

- name: Name the step
  set_fact: { tsplay_step: [revoke, <%= k3s_person.user %>] }
  when: k3s_person.revoke && k3s_person_plan.deleted.length > 0

- name: Delete bindings of the user
  k8s_manifest: { definition: <%= k3s_person_plan.deleted %>, state: absent, kubectl: <%= kube_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
  when: k3s_person_plan.deleted.length > 0

- name: Bind the role
  k8s_manifest: { definition: <%= k3s_person_plan.applied %>, kubectl: <%= kube_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
  # In check mode the old binding is not deleted, and the API would reject a change of its role.
  when: k3s_person_plan.applied.length > 0 && !(ansible_check_mode && k3s_person_plan.deleted.length > 0)

- name: Show the granted access
  debug: { msg: "<%= [...vars.tsplay_result ? [] : [`kubeconfig: ${k3s_person_file}`], ...k3sPersonReport(k3s_person, k3s_person_plan.access, k3s_person_certificate)] %>" }
  when: "!k3s_person.revoke"

- name: Check that no access remains
  assert:
    code: user-access
    that: k3s_person_plan.access.length === 0
    fail_msg: >-
      <%= k3s_person.user %> keeps access<%= k3s_person_scope %>: <%= k3s_person_plan.access.join(', ') %>. <%= k3s_person_validity %>.
      Remove the user or the group from these bindings, and give the other members of the group a new one
    quiet: true
  when: k3s_person.revoke

- name: Report that access is revoked
  debug: { msg: "no binding gives <%= k3s_person.user %> access<%= k3s_person_scope %>. <%= k3s_person_validity %>" }
  when: k3s_person.revoke
