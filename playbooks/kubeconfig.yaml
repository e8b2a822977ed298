# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Adds the cluster to a kubeconfig, or gives a user access.
    Other clusters in the file are kept.
  options:
    kubeconfig: the file (~/.kube/config; for a person, kubeconfigs/USER@CLUSTER.yaml next to the inventory)
    use_context: 'true: make the cluster the current context'
    replace_context: 'true: replace the entries of another cluster with the same name'
    user: write the kubeconfig of this person instead
    role: the ClusterRole to bind, such as view, edit or admin
    namespace: where the role applies
    all_namespaces: 'true: the role applies in the whole cluster'
    user_groups: groups in the certificate, such as dev,oncall
    lifetime: lifetime of the certificate, such as 8h or 90d (30d)
    revoke: 'true: delete the bindings of the person'
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- name: Check the options
  hosts: <%= kube_servers %>
  gather_facts: false
  any_errors_fatal: true
  # Only -e can override these, because inventories use the same names for other purposes.
  vars: { user: null, user_groups: null, lifetime: null, role: null, namespace: null, all_namespaces: null, revoke: null, kubeconfig: null }
  roles: [kube_distribution]
  tasks:
    - include_role: { name: kube_user_access, tasks_from: options }

- import_playbook: parts/shared/survey.yaml
  vars: { kube_configures: false, kube_reads: servers }

- import_playbook: parts/<%= kube_distribution %>/kubeconfig.yaml
