# Each release has its own directory. A node switches to the new one during the rolling upgrade.
kubeadm_release_dir: /opt/tsplay-kubeadm/<%= kubeadm_release %>
# An adopted node keeps its own programs until its release changes.
kubeadm_keeps_programs: <%= kubeadm_state.adopted !== undefined && [kubeadm_state.release, kubeadm_state.api_release].every(each => each === kubeadm_release) %>
kubeadm_node_programs: "<%= kube_is_server ? ['kubelet', 'kubectl'] : ['kubelet'] %>"
kubeadm_missing_programs: <%= ['kubeadm', ...kubeadm_node_programs].filter(name => !facts.kubeadm.staged.includes(kubeadm_release + '/' + name)) %>

kubeadm_airgap_dir: >-
  <%= kubeadmAirgapDir({ airgap_dir: vars.airgap_dir, inventory_dir: vars.inventory_dir, kubeadm_release }) %>
kubeadm_airgap_files: <%= kubeadmAirgapFiles({ kubeadm_airgap_dir, facts, kubeadm_node_programs, kube_is_server }) %>
kubeadm_missing_images: <%= kubeadm_airgap_files.images.filter(image => !facts.kubeadm.staged.includes(kubeadm_release + '/' + image.record)) %>

kubeadm_repository: <%= kubeadm_package_repository %>/<%= kubeadm_release.split('.').slice(0, 2).join('.') %>
