- name: Download <%= basename(kube_file.dest) %> (<%= kube_downloads.findIndex(file => file.dest === kube_file.dest) + 1 %> of <%= kube_downloads.length %>)
  get_url:
    url: <%= kube_file.url %>
    dest: <%= kube_file.dest %>
    checksum: "<%= kube_file.sha256 ? `sha256:${kube_file.sha256}` : omit %>"
    force: <%= !kube_file.sha256 %>
    mode: <%= kube_file.mode ?? '0644' %>
    timeout: <%= 30 * cluster_timeout_factor %>
  delegate_to: localhost
  become: false
