- name: Set up the enforcement of NetworkPolicies
  delegate_to: <%= kubeadm_api_host %>
  run_once: true
  block:
    - name: Read whether the cluster enforces NetworkPolicies
      kubeadm_policy_plan:
        wanted: <%= kubeadm_network_policy %>
        creates: <%= vars.kubeadm_plan?.init.length > 0 %>
        image: <%= kubeadm_policy_image %>
        kubectl: <%= kubeadm_kubectl %>
        timeout: <%= 60 * cluster_timeout_factor %>
      register: kubeadm_enforcer

    - name: Warn of the effect on existing NetworkPolicies
      kube_plan_extras: { code: network-policy, warnings: <%= kubeadm_enforcer.risks %>, risks: <%= kubeadm_enforcer.risks %> }
      when: kubeadm_enforcer.risks.length > 0

    - name: Apply kube-network-policies
      k8s_manifest: { definition: <%= kubeadm_enforcer.present %>, kubectl: <%= kubeadm_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
      when: kubeadm_enforcer.present.length > 0

    - name: Delete kube-network-policies
      k8s_manifest: { definition: <%= kubeadm_enforcer.absent %>, state: absent, kubectl: <%= kubeadm_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
      when: kubeadm_enforcer.absent.length > 0
