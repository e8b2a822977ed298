- name: Read the nodes
  kube_list: { resource: nodes, required: true, kubectl: <%= kube_kubectl %>, timeout: <%= 20 * cluster_timeout_factor %> }
  register: kube_verify_nodes

- name: Refuse to delete a namespace of the user
  when: cluster_verify_namespace !== 'tsplay-verify'
  block:
    - name: Read the test namespace
      kube_list: { resource: namespaces, name: <%= cluster_verify_namespace %>, required: true, kubectl: <%= kube_kubectl %>, timeout: <%= 20 * cluster_timeout_factor %> }
      register: kube_verify_found

    - name: Check that an earlier test made the namespace
      assert:
        code: wrong-setting
        that: kube_verify_found.namespaces.every(found => found.metadata.labels?.['tsplay.dev/verify'] === 'true')
        fail_msg: the namespace <%= cluster_verify_namespace %> exists, and the test would delete it
        setting: cluster_verify_namespace
        remedies:
          - Set cluster_verify_namespace to a new name
        quiet: true

- include_role: { name: kube_cluster, tasks_from: steps/test-image }
  when: cluster_verify_image === null

- name: Test the nodes and the network between them
  when: "!ansible_check_mode"
  block:
    - import_tasks: delete.yaml

    # Start the server pods, then the client pods that connect to them, then evaluate the result.
    - include_tasks: stage.yaml
      loop: [servers, clients, result]
      loop_control: { loop_var: kube_verify_stage }
  always:
    # Otherwise status.yaml would report these pods as failed until the namespace is deleted.
    - name: Delete the pods that exceeded their memory limit
      kube_delete: { resource: pods, namespace: <%= cluster_verify_namespace %>, label_selector: app=memory, kubectl: <%= kube_kubectl %>, timeout: <%= 20 * cluster_timeout_factor %> }
      changed_when: false
      failed_when: false
      when: cluster_verify_checks.includes('memory')

    # Do not wait for the deletion here; the next test waits for it.
    - import_tasks: delete.yaml
      vars: { kube_verify_done: true }

- name: Check that all tests passed
  assert:
    code: test-failed
    that: kube_verify_plan.problems.length === 0
    fail_msg: <%= kube_verify_plan.problems.join('; ') %>
    remedies:
      - { text: Find the cause, command: status }
  when: "!ansible_check_mode"

- name: Show the result
  debug: { msg: <%= kube_verify_plan.lines %> }
  when: "!ansible_check_mode"
