kubeadm_calico_state: <%= kubeadmCalicoState(vars.kubeadm_running_calico) %>
kubeadm_calico: <%= kubeadmCalicoManifest(kubeadm_calico_state.image) %>
kubeadm_default_manifests:
  flannel: https://github.com/flannel-io/flannel/releases/download/v0.28.4/kube-flannel.yml
  calico: <%= kubeadm_calico.url %>
kubeadm_manifest_digests:
  flannel: d078019743c5e0194ce965125fc80ef00af0c1661ec9e12396311f1cfec860a2
  calico: <%= kubeadm_calico.sha256 %>
kubeadm_manifest_source: >-
  <%= kubeadm_network_manifest ?? kubeadmDefaultManifest(kubeadm_default_manifests[kubeadm_pod_network], vars.airgap_dir ?? null, inventory_dir) %>
kubeadm_is_download: <%= /^https?:/.test(kubeadm_manifest_source) %>
kubeadm_manifest_text: >-
  <%= kubeadm_is_download ? vars.kubeadm_network_download.content : readFile(kubeadm_manifest_source.replace(/^(?!\/)/, inventory_dir + '/')) %>

kubeadm_policy_image: <%= kubeadm_network_policy_image ?? `${kubeadm_image_repository}/networking/kube-network-policies:v1.2.0` %>
kubeadm_enforcer_mark: <%= kubeadmEnforcerMark(kubeadm_pod_network, kubeadm_network_policy) %>
# Without an API, only a new cluster has the enforcer for certain.
kubeadm_enforces: <%= vars.kubeadm_enforcer?.runs ?? kubeadm_enforcer_mark !== '' %>
kubeadm_awaits_enforcer: <%= !ansible_check_mode && kubeadm_enforces %>

kubeadm_charts: <%= vars.cluster_charts ?? [] %>
kubeadm_has_objects: <%= kubeadm_charts.length + (vars.cluster_manifests ?? []).length > 0 %>
kubeadm_may_have_network: <%= kubeadm_pod_network !== 'none' || kubeadm_has_objects %>
kubeadm_helm_archive: <%= kubeadmHelmArchive(kubeadm_helm_version, facts.arch, kubeadm_helm_sha256) %>
