- name: Add the apt repository of Kubernetes
  deb822_repository:
    name: tsplay-kubernetes
    uris: <%= kubeadm_repository %>/deb/
    suites: [/]
    signed_by: <%= kubeadm_repository %>/deb/Release.key
  when: facts.package_manager === 'apt'

# Not after a change of the repository alone: a run may have ended between both tasks.
- name: Update the package index
  apt: { update_cache: true, cache_valid_time: 0 }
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
