- name: Download Helm
  when: (vars.airgap_dir ?? null) === null
  environment: <%= kubeadm_download_environment %>
  block:
    - name: Install curl
      package: { name: curl, update_cache: true, lock_timeout: <%= cluster_package_lock_timeout %> }
      when: facts.kubeadm.missing.includes('curl')

    - name: Download the archive of Helm
      get_url:
        url: <%= kubeadm_helm_mirror %>/<%= kubeadm_helm_archive.name %>
        dest: /opt/tsplay-helm.tar.gz
        checksum: sha256:<%= kubeadm_helm_archive.sha256 %>
        timeout: <%= 30 * cluster_timeout_factor %>
      when: "!ansible_check_mode"

- name: Copy the archive of Helm
  copy:
    src: "<%= kubeadm_airgap_root %>/<%= kubeadm_helm_archive.name %>"
    dest: /opt/tsplay-helm.tar.gz
    mode: '0644'
  diff: false
  when: (vars.airgap_dir ?? null) !== null

- name: Install Helm
  vars: { tsplay_changes: [install Helm] }
  script: { cmd: 'helm.sh <%= kubeadm_helm_archive.sha256 %> <%= facts.arch %>', creates: /usr/local/bin/helm }
