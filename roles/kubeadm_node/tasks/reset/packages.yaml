- name: Remove the Debian packages
  apt: { name: [kubeadm, kubelet, kubectl], state: absent, purge: true, allow_change_held_packages: true, lock_timeout: <%= cluster_package_lock_timeout %> }
  when: facts.package_manager === 'apt'

- name: Remove the apt repository
  deb822_repository: { name: tsplay-kubernetes, state: absent }
  when: facts.package_manager === 'apt'

- name: Remove the rpm repository
  yum_repository: { name: tsplay-kubernetes, state: absent }
  when: facts.package_manager !== 'apt'

- name: Remove the rpm packages
  dnf: { name: [kubeadm, kubelet, kubectl], state: absent, lock_timeout: <%= cluster_package_lock_timeout %> }
  when: facts.package_manager !== 'apt'
