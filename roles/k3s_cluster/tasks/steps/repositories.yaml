- name: Find the k3s-selinux repository
  k3s_selinux_repository: { os: <%= node_prep_os %> }
  when: node_prep_is_selinux
  register: k3s_selinux_found

- name: Add the k3s-selinux repository
  yum_repository:
    name: rancher-k3s-common
    description: Rancher K3s Common
    baseurl: <%= node_prep_selinux_repository ?? k3s_selinux_found.url %>
    gpgcheck: true
    gpgkey: <%= node_prep_selinux_key %>
    reposdir: "<%= node_prep_os.family === 'suse' ? '/etc/zypp/repos.d' : '/etc/yum.repos.d' %>"
  when: node_prep_is_selinux && !k3s_skips_selinux && node_prep_selinux_repository !== ''
