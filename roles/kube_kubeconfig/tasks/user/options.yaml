# Validates the options before any host is contacted.
- name: Check the options
  k3s_person_request:
    user: <%= vars.user ?? null %>
    user_groups: <%= vars.user_groups ?? null %>
    lifetime: <%= vars.lifetime ?? null %>
    role: <%= vars.role ?? null %>
    namespace: <%= vars.namespace ?? null %>
    all_namespaces: <%= vars.all_namespaces ?? null %>
    revoke: <%= vars.revoke ?? null %>
  run_once: true
  register: k3s_person_options

- name: Store the request
  set_fact:
    k3s_person: <%= k3s_person_options.request %>
    k3s_person_file: <%= vars.kubeconfig ?? `${vars.inventory_dir ?? '.'}/kubeconfigs/${k3s_person_options.request.user}@${cluster_context}.yaml` %>
  when: k3s_person_options.request !== null
