# The next kubeadm_step installs the files with install_signed, and then deletes this copy.
- include_role: { name: kube_cluster, tasks_from: ca/compare }

- name: Sign the certificates of the node
  kubeadm_sign:
    source: { dir: '<%= hostvars[kubeadm_servers[0]].cluster_ca_dir %>', base: "<%= vars.inventory_dir ?? '.' %>", layout: <%= kubeadm_authorities %> }
    # The subjects depend on the release that runs, which may be older than that of the inventory.
    node: "<%= { ...kubeadm_settings, release: kubeadm_state.api_release ?? kubeadm_settings.release } %>"
    creates: <%= vars.kubeadm_creates ?? false %>
  no_log: true
  register: kubeadm_signed_files

- name: Create the directory of the steps
  file: { path: /run/tsplay-kubeadm, state: directory, mode: '0700' }

- name: Copy the certificates to the node
  copy: { content: <%= kubeadm_signed_files.text %>, dest: /run/tsplay-kubeadm/signed, mode: '0600' }
  no_log: true
