- name: Check the requested objects
  assert:
    that:
      - k3s_addons_invalid_sources.length === 0
      - k3s_traefik_values === null || !vars.k3s_disabled?.includes('traefik')
      - cluster_charts === null || cluster_charts.length === 0 || vars.k3s_helm_controller
    fail_msg: <%= k3s_addons_problem %>
    quiet: true
  run_once: true

- name: Download the manifests
  uri: { url: <%= item.url %>, return_content: true, timeout: <%= cluster_addons_timeout %> }
  loop: <%= k3s_addons_remote %>
  loop_control: { label: <%= item.url %> }
  delegate_to: localhost
  become: false
  run_once: true
  register: k3s_addons_fetched

- name: Check the checksums of the manifests
  assert:
    that: k3s_addons_checksum_mismatches.length === 0
    fail_msg: "the SHA-256 checksum does not match: <%= k3s_addons_checksum_mismatches.join(', ') %>. Nothing was applied"
    quiet: true
  run_once: true

- name: Read the record of applied objects
  command:
    argv: <%= [...kube_kubectl_argv, 'get', 'configmap', 'tsplay-addons', '-n', 'kube-system', '-o', 'json', '--ignore-not-found'] %>
  delegate_to: <%= k3s_addons_speaker %>
  run_once: true
  changed_when: false
  check_mode: false
  failed_when: k3s_addons_record.rc !== 0 && !ansible_check_mode
  register: k3s_addons_record

- name: Plan which objects to apply and to delete
  k3s_addons_plan: <%= k3s_addons_arguments %>
  register: k3s_addons

- include_tasks: dropped.yaml
  when: k3s_addons.dropped.length > 0

- name: Name the objects that come, go or stay
  when: k3s_addons.added.length + k3s_addons.dropped.length > 0
  block:
    - name: Add the objects to the plan
      kube_plan_extras: { apply: <%= k3s_addons.added %>, delete: <%= k3s_addons.removed %>, warnings: <%= k3s_addons.warnings %> }
      run_once: true

    - include_role: { name: kube_plan, tasks_from: update }

- include_tasks: apply.yaml
  when: k3s_addons_record.rc === 0 && k3s_addons.requested.length + k3s_addons.dropped.length + k3s_addons.deleted.length > 0

- name: List the objects to apply once the cluster is running
  debug: { msg: <%= k3s_addons.requested %> }
  run_once: true
  when: k3s_addons_record.rc !== 0 && k3s_addons.requested.length > 0
