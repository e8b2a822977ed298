- name: Check the requested objects
  fail: { code: wrong-setting, problems: <%= k3s_addons_problems.flat() %> }
  run_once: true
  when: k3s_addons_problems.flat().length > 0

- name: Read the record of applied objects
  kube_record: { name: tsplay-addons, required: <%= !ansible_check_mode %>, kubectl: <%= kube_kubectl %>, timeout: <%= cluster_addons_timeout %> }
  delegate_to: <%= k3s_addons_speaker %>
  run_once: true
  register: k3s_addons_record

- name: Download the manifests
  uri: { url: <%= item.url %>, return_content: true, timeout: <%= cluster_addons_timeout %> }
  loop: <%= k3s_addons_remote %>
  loop_control: { label: <%= item.url %> }
  delegate_to: localhost
  become: false
  run_once: true
  failed_when: k3s_addons_fetched.failed && !kubeIsInitialized(item, k3s_addons_record.json) && !kube_defers_failures
  register: k3s_addons_fetched

# The nodes may need a repair, which a dead URL must not hold up.
- name: Leave the objects to a later run
  when: kube_failed_downloads.length > 0
  run_once: true
  block:
    - name: Name the failed downloads
      kube_plan_extras: { warnings: <%= kube_failed_downloads %> }

    - include_role: { name: kube_plan, tasks_from: update }

    - name: Remember the failed downloads
      set_fact: { kube_addon_failures: <%= kube_failed_downloads %> }
      when: "!ansible_check_mode"

- name: Check the checksums of the manifests
  assert:
    code: checksum
    that: k3s_addons_checksum_mismatches.length === 0
    fail_msg: "the SHA-256 checksum does not match: <%= k3s_addons_checksum_mismatches.join(', ') %>. Nothing was applied"
    setting: cluster_manifests
    remedies: ['If you expect the new content, update sha256']
    quiet: true
  run_once: true

- name: Read the commit of the inventory
  inspect: { src: checkout.sh, argv: ["<%= vars.inventory_dir ?? '.' %>", <%= kubeRecordedCommit(k3s_addons_record.json) %>] }
  delegate_to: localhost
  become: false
  run_once: true
  when: k3s_addons_requested || cluster_charts !== null || Boolean(k3s_addons_record.json)
  register: k3s_addons_checkout

- name: Read the manifests that left extra_manifests
  kube_manifest_file: { path: '<%= kube_data_dir %>/server/manifests/<%= item.name %>' }
  loop: "<%= kubeServerFiles(kube_api_servers, k3s_addons_scope === 'all' ? kubeDroppedFiles(k3s_addons_record.json, k3s_addons_files) : []) %>"
  loop_control: { label: <%= item.name %> }
  delegate_to: <%= item.host %>
  run_once: true
  register: k3s_addons_dropped

# A failure after the first write counts as a change here, and as a failure in the next task, which also runs after Ctrl-C.
- name: Change the objects and charts
  when: kube_failed_downloads.length === 0
  block:
    - name: Apply the objects and charts
      kube_objects:
        sources: <%= [...k3s_addons_traefik, ...k3s_addons_charts, ...k3s_addons_manifests] %>
        namespaces: <%= cluster_namespaces ?? {} %>
        charts: "<%= k3s_addons_helm === null ? [] : k3s_addons_chart_files.charts.map(kubeHelmArguments) %>"
        helm: <%= k3s_addons_helm ?? {} %>
        chart_files: <%= k3s_addons_chart_files.charts.flatMap(chart => chart.digests ?? []) %>
        has_helm: <%= k3s_addons_has_helm %>
        controller: <%= k3s_addons_controller.runs %>
        packaged: <%= k3s_addons_controller.charts %>
        files: <%= k3s_addons_files %>
        contents: "<%= kube_distribution === 'k3s' ? kubeFileContents(k3s_addons_dropped, hostvars[vars.k3s_manifest_host].k3s_manifest_files) : [] %>"
        record: <%= k3s_addons_record.json %>
        scope: <%= k3s_addons_scope %>
        discard_data: <%= vars.discard_data ?? false %>
        discard_sources: <%= vars.discard_sources ?? [] %>
        rerun_jobs: <%= vars.rerun_jobs ?? [] %>
        k3s_release: "<%= kube_distribution === 'k3s' ? vars.k3s_addons_release : null %>"
        policy_support: "<%= cluster_allow_unenforced_policies ? null : kube_policy_support %>"
        creates_cluster: <%= kubeCreatesCluster(vars.kube_plan) %>
        changes_nodes: <%= kubeChangesNodes(vars.kube_plan, vars.kube_membership) %>
        checkout: <%= k3s_addons_checkout.stdout_lines ?? [] %>
        approved: <%= vars.tsplay_approved ?? omit %>
        wait: <%= cluster_addons_wait %>
        wait_timeout: <%= cluster_addons_wait_timeout %>
        kubectl: <%= kube_kubectl %>
        timeout: <%= cluster_addons_timeout %>
      delegate_to: <%= k3s_addons_speaker %>
      run_once: true
      failed_when: k3s_addons.failed && k3s_addons.error === undefined
      register: k3s_addons
  always:
    - name: Check that all objects and charts are applied
      fail: { code: objects-failed, problems: <%= k3s_addons.problems %> }
      run_once: true
      when: vars.k3s_addons?.error !== undefined

- name: Delete the manifests that left extra_manifests
  when: [kube_failed_downloads.length === 0, k3s_addons.files.length > 0]
  run_once: true
  block:
    - name: Delete the files
      file: { path: '<%= kube_data_dir %>/server/manifests/<%= item.name %>', state: absent }
      loop: <%= kubeServerFiles(kube_api_servers, k3s_addons.files) %>
      loop_control: { label: <%= item.name %> }
      delegate_to: <%= item.host %>

    - name: Remove the files from the record
      k8s_manifest: "<%= { ...k3s_addons.record, kubectl: kube_kubectl, timeout: cluster_addons_timeout } %>"
      delegate_to: <%= k3s_addons_speaker %>

- name: Add the objects to the plan
  kube_plan_extras:
    objects: <%= k3s_addons.objects %>
    warnings: <%= k3s_addons.notes %>
    risks: <%= k3s_addons.risks %>
    inputs: "<%= kube_applies ? k3s_addons.inputs : null %>"
  when: kube_failed_downloads.length === 0
  run_once: true

- include_role: { name: kube_plan, tasks_from: update }
  when: [kube_failed_downloads.length === 0, k3s_addons.objects.length + k3s_addons.notes.length > 0]

- name: Fail for the charts and Jobs that have failed
  when: [kube_failed_downloads.length === 0, "!ansible_check_mode && k3s_addons.failures.length > 0"]
  run_once: true
  block:
    - name: Remember the failures
      set_fact: { kube_addon_failures: <%= k3s_addons.failures %> }

    # Otherwise the last play of the playbook does this.
    - import_tasks: failures.yaml
      when: "!kubeChangesNodes(vars.kube_plan, vars.kube_membership)"
