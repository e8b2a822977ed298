- name: Create the download directory
  file: { path: /opt/tsplay-etcd/download, state: directory, mode: '0755' }

- name: Download etcd
  when: (vars.airgap_dir ?? null) === null && !ansible_check_mode
  environment: <%= kubeadm_download_environment %>
  block:
    - name: Install curl
      package: { name: curl, update_cache: true, lock_timeout: <%= cluster_package_lock_timeout %> }
      when: facts.kubeadm.missing.includes('curl')

    - name: Download the archive of etcd
      get_url:
        url: <%= kubeadm_etcd_url %>/<%= item %>
        dest: /opt/tsplay-etcd/download/<%= item %>
        force: true
        timeout: <%= 30 * cluster_timeout_factor %>
      loop: [SHA256SUMS, <%= kubeadm_etcd_archive %>]

- name: Copy the archive of etcd
  copy: { src: "<%= kubeadm_airgap_root %>/<%= item %>", dest: '/opt/tsplay-etcd/download/<%= item %>', mode: '0644' }
  loop: [SHA256SUMS, <%= kubeadm_etcd_archive %>]
  diff: false
  when: (vars.airgap_dir ?? null) !== null

- name: Unpack etcd
  kubeadm_step: { src: install.sh, argv: [<%= kubeadm_etcd_release %>, <%= kubeadm_etcd_archive %>], installation: <%= kubeadm_etcd_installation %> }
