# The servers reject a kubelet certificate whose node does not exist, and k3s then fails to fall back to a join token.
- name: Delete the certificate of a node that the cluster lacks
  file: { path: '<%= k3s_data_dir %>/agent/client-kubelet.<%= item %>', state: absent }
  loop: [crt, key]
