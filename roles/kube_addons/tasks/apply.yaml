- name: Change the objects of the cluster
  delegate_to: <%= k3s_addons_speaker %>
  run_once: true
  block:
    # The record gains new objects first and loses old ones last, so an interrupted run never loses track of an applied object.
    - name: Record the objects to apply
      k8s_manifest: { definition: <%= kubeAddonsRecord(k3s_addons_lines) %>, kubectl: <%= kube_kubectl %>, timeout: <%= cluster_addons_timeout %> }
      vars: { k3s_addons_lines: "<%= [...k3s_addons.requested, ...k3s_addons.dropped] %>" }
      when: k3s_addons_lines.length > 0

    - name: Apply namespaces and CRDs
      k8s_manifest: { definition: <%= k3s_addons.batches.bases %>, kubectl: <%= kube_kubectl %>, timeout: <%= cluster_addons_timeout %> }
      when: k3s_addons.bases.length > 0

    # Retry, because new CRDs, including those of k3s, take a moment to become available. Invalid objects are not retried.
    - name: Apply objects
      k8s_manifest: { definition: <%= k3s_addons.batches.others %>, kubectl: <%= kube_kubectl %>, timeout: <%= cluster_addons_timeout %> }
      when: k3s_addons.others.length > 0
      register: k3s_addons_applied
      until: "!k3s_addons_applied.failed || k3s_addons_applied.invalid === true"
      retries: <%= 5 * cluster_timeout_factor %>
      delay: 2

    - name: Uninstall the charts that are no longer requested
      helm: "<%= { ...k3s_addons_helm, name: item.name, release_namespace: item.namespace, release_state: 'absent' } %>"
      loop: <%= k3s_addons.releases %>
      loop_control: { label: <%= item.name %> }

    - name: Delete objects that are no longer requested
      k8s_manifest: { definition: <%= k3s_addons.deleted %>, state: absent, kubectl: <%= kube_kubectl %>, timeout: <%= cluster_addons_timeout %> }
      when: k3s_addons.deleted.length > 0

    - name: Delete the manifests that are no longer requested
      file: { path: '<%= kube_data_dir %>/server/manifests/<%= item.name %>', state: absent }
      loop: <%= kubeServerFiles(kube_api_servers, k3s_addons.files) %>
      loop_control: { label: <%= item.name %> }
      delegate_to: <%= item.host %>

    - name: Record the applied objects
      k8s_manifest: { definition: <%= kubeAddonsRecord(k3s_addons_lines) %>, state: <%= k3s_addons_state %>, kubectl: <%= kube_kubectl %>, timeout: <%= cluster_addons_timeout %> }
      vars:
        k3s_addons_lines: "<%= [...k3s_addons.requested, ...k3s_addons.kept] %>"
        k3s_addons_state: "<%= k3s_addons_lines.length > 0 ? 'present' : 'absent' %>"
      when: k3s_addons.removed.length + k3s_addons.deleted.length > 0
