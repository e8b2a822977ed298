- name: Read the certificates
  inspect: { src: certificates.sh, argv: [<%= kube_distribution %>, <%= kube_data_dir %>] }
  when: Boolean(kube_state.hosts[inventory_hostname]?.role)
  register: kube_expiry_files

- name: Warn of certificates that expire soon
  kube_expiry_warnings:
    nodes: "<%= ansible_play_hosts.map(host => ({ host, text: hostvars[host].kube_expiry_files.stdout ?? '' })) %>"
    distribution: <%= kube_distribution %>
  run_once: true
