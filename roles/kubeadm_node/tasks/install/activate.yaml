# Switches the programs in kubeadm_activated to the release that the inventory sets.
- name: Keep the user's programs with the same names
  script: keep-programs.sh <%= [kubeadm_bin_dir, ...kubeadm_activated].map(quote).join(' ') %>
  when: kubeadm_install === 'binaries' && !kubeadm_state.joined && !kubeadm_state.adopted
  register: kubeadm_kept_programs
  changed_when: (kubeadm_kept_programs.stdout ?? '') !== ''

- name: Link the binaries
  file: { path: '<%= kubeadm_bin_dir %>/<%= item %>', src: '<%= kubeadm_release_dir %>/<%= item %>', state: link, force: true }
  loop: <%= kubeadm_activated %>
  when: kubeadm_install === 'binaries'

- name: Install the Debian packages
  when: kubeadm_install === 'packages' && facts.package_manager === 'apt'
  block:
    - name: Install the release
      apt:
        name: <%= kubeadm_activated.map(name => `${name}=${kubeadm_release.slice(1)}-*`) %>
        allow_change_held_packages: true
        allow_downgrade: true
        lock_timeout: <%= cluster_package_lock_timeout %>

    - name: Hold the packages
      dpkg_selections: { name: <%= item %>, selection: hold }
      loop: <%= kubeadm_activated %>

- name: Install the rpm packages
  dnf:
    name: <%= kubeadm_activated.map(name => `${name}-${kubeadm_release.slice(1)}`) %>
    disable_excludes: tsplay-kubernetes
    allow_downgrade: true
    lock_timeout: <%= cluster_package_lock_timeout %>
  when: kubeadm_install === 'packages' && facts.package_manager !== 'apt'
