# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Adds the cluster to a kubeconfig, or gives a user access.
    Other clusters in the file are kept.
  tsplay_version: 0.10.0-dev
  listed: { Create and inspect: 14 }
  examples:
    - tsplay kubeconfig --use-context
    - tsplay kubeconfig --print
    - tsplay kubeconfig --for-user ann --role edit --role-namespace shop
  options:
    kubeconfig: { from: parts/options.yaml, description: 'the file (~/.kube/config; for a user, kubeconfigs/USER@CLUSTER.yaml next to the inventory)' }
    print_kubeconfig: { type: bool, flag: print, result: true, excludes: [kubeconfig, use_context, replace_context, revoke], description: write it to standard output instead of a file }
    kubeconfig_server: { type: str, flag: server, value: URL, excludes: [revoke], description: 'reach the API server through this tunnel or VPN address, from now on; default: undo that' }
    use_context: { type: bool, description: make the cluster the current context }
    replace_context: { type: bool, description: replace the entries of another cluster with the same name }
    user: { type: str, flag: for-user, if_mistaken: refuse, description: 'write a kubeconfig for this user, instead of the administrator''s' }
    role: { type: str, description: 'the ClusterRole of the user, such as view, edit or admin' }
    namespace: { type: str, flag: role-namespace, description: the namespace in which the role applies }
    all_namespaces: { type: bool, description: the role applies in the whole cluster }
    user_groups: { type: list, description: 'groups in the certificate, such as dev,oncall' }
    lifetime: { type: str, value: TIME, description: 'lifetime of the certificate, such as 8h or 90d (30d)' }
    revoke: { type: bool, description: delete the bindings of the user }
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- name: Check the options
  hosts: <%= kube_servers %>
  gather_facts: false
  any_errors_fatal: true
  # Only -e can override these, because inventories use the same names for other purposes.
  vars: { user: null, user_groups: null, lifetime: null, role: null, namespace: null, all_namespaces: null, revoke: null, kubeconfig: null }
  roles: [kube_cluster]
  tasks:
    - include_role: { name: kube_kubeconfig, tasks_from: user/options }

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false, kube_reads: servers }

- import_playbook: parts/<%= kube_distribution %>/kubeconfig.yaml
