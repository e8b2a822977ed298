# Fills airgap_dir. It contacts no host.
- name: Get the pod network
  when: "['flannel', 'calico'].includes(kubeadm_pod_network)"
  block:
    - import_tasks: fetch.yaml

    - name: List the images of the pod network
      set_summary: { title: Images of the pod network to mirror, lines: <%= kubeadmManifestImages(kubeadm_manifest_text) %> }

    - name: Save the pod network manifest
      copy: { content: <%= kubeadm_manifest_text %>, dest: '<%= kubeadm_airgap_root %>/<%= basename(kubeadm_manifest_source) %>', mode: '0644' }
      delegate_to: localhost
      become: false
      diff: false
      when: kubeadm_network_manifest === null && kubeadm_is_download

- name: List the image for NetworkPolicies
  set_summary: { title: Image for NetworkPolicies to mirror, lines: [<%= kubeadm_policy_image %>] }
  when: kubeadm_enforcer_mark !== ''

- include_role: { name: kube_cluster, tasks_from: download }
  vars:
    kube_downloads: >-
      <%= kubeadmHelmDownloads({ kubeadm_helm_mirror, kubeadm_helm_version, kubeadm_helm_sha256, kubeadm_airgap_root, kube_architectures }) %>
  when: kubeadm_charts.length > 0
