- include_role: { name: kube_cluster, tasks_from: survey/api }
  when: vars.kube_nodes_are_current !== true

- name: Install the network and the addons
  when: kube_answering.length > 0 || !ansible_check_mode
  block:
    - include_tasks: addons/bridge.yaml
      when: kubeadm_pod_network === 'bridge'

    - include_role: { name: kube_node }
      vars: { kube_nodes_are_current: true }

    - include_tasks: addons/plugin.yaml
      when: kubeadm_default_manifests[kubeadm_pod_network] !== undefined

    - include_tasks: addons/policies.yaml
      when: kubeadmNeedsEnforcer(kubeadm_pod_network)

    - name: Provide Helm
      when: kubeadm_charts.length > 0 && inventory_hostname === kubeadm_api_host
      block:
        - include_tasks: addons/helm.yaml

        - include_tasks: addons/helm-install.yaml
          when: kubeadm_helm_found.stdout === '' && !(vars.node_prep_packages ?? []).includes('helm')

    - include_role: { name: kube_addons, tasks_from: objects }
      vars: &objects
        k3s_traefik_values: null
        k3s_addons_speaker: <%= kubeadm_api_host %>
        k3s_addons_dir: <%= inventory_dir %>
        k3s_addons_helm: { kubeconfig: /etc/kubernetes/admin.conf, binary_path: <%= kubeadm_helm %> }
        k3s_addons_has_helm: <%= !ansible_check_mode || hostvars[kubeadm_api_host].kubeadm_helm_found?.stdout !== '' %>
        k3s_addons_prunes: <%= vars.kubeadm_prunes === true %>
        kube_policy_support: <%= kubeadmPolicySupport(kubeadm_pod_network, kubeadm_enforces, ansible_play_hosts, hostvars) %>
      when: inventory_hostname === ansible_play_hosts[0]

    # The manifests and charts may have brought their own kube-network-policies.
    - include_tasks: addons/policies.yaml
      when: kubeadm_awaits_enforcer && kubeadm_has_objects

    - import_tasks: addons/ready.yaml

    - include_tasks: addons/dns.yaml
      when: kubeadm_may_have_network && !ansible_check_mode

    - include_tasks: addons/enforcement.yaml
      when: kubeadm_awaits_enforcer && facts.kubeadm.policy_queue === 'idle'

- name: List the objects and charts of a cluster that does not run yet
  when: kube_answering.length === 0 && ansible_check_mode && inventory_hostname === ansible_play_hosts[0]
  block:
    - include_role: { name: kube_addons, tasks_from: objects }
      vars: *objects
      when: kubeadm_charts.length > 0 || Boolean(vars.cluster_manifests ?? vars.cluster_namespaces)
