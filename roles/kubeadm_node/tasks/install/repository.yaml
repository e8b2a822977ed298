# apt rejects a repository that two files list with different keys.
- name: Look for the apt repository in other files
  inspect:
    script: grep -hs '^[^#]' /etc/apt/sources.list $(ls /etc/apt/sources.list.d/*.list /etc/apt/sources.list.d/*.sources 2>/dev/null | grep -v /tsplay-kubernetes) | grep -cF -e "$1"; exit 0
    argv: [<%= kubeadm_repository %>/deb]
  when: facts.package_manager === 'apt'
  register: kubeadm_other_sources

- name: Delete the apt signing key of the previous release
  file: { path: /etc/apt/keyrings/tsplay-kubernetes.gpg, state: absent }
  when: kubeadm_other_sources.stdout === '0' && ![null, kubeadm_release].includes(facts.kubeadm.installed)

- name: Add the apt repository of Kubernetes
  deb822_repository:
    name: tsplay-kubernetes
    uris: <%= kubeadm_repository %>/deb/
    suites: [/]
    signed_by: <%= kubeadm_repository %>/deb/Release.key
  environment: <%= kubeadm_download_environment %>
  when: facts.package_manager === 'apt' && kubeadm_other_sources.stdout === '0'

# Update even if the repository is unchanged, because an earlier run may have been interrupted between these two tasks.
- name: Update the package index
  apt: { update_cache: true, cache_valid_time: 0, lock_timeout: <%= cluster_package_lock_timeout %> }
  when: facts.package_manager === 'apt' && facts.kubeadm.installed !== kubeadm_release

- name: Add the rpm repository of Kubernetes, with its packages excluded from updates
  yum_repository:
    name: tsplay-kubernetes
    description: Kubernetes
    baseurl: <%= kubeadm_repository %>/rpm/
    gpgcheck: true
    gpgkey: <%= kubeadm_repository %>/rpm/repodata/repomd.xml.key
    exclude: [kubeadm, kubelet, kubectl]
  when: facts.package_manager !== 'apt'
