- name: Find the snapshot
  find:
    paths: <%= hostvars[k3s_snapshot_host].k3s_settings['etcd-snapshot-dir'] ?? k3s_snapshot_host_dir + '/db/snapshots' %>
    patterns: ['<%= k3s_snapshot_name %>*']
  register: k3s_snapshots

- name: Compute the checksum of the token
  stat: { path: <%= k3s_saved_token %>, get_checksum: true }
  register: k3s_token_stat

- name: Look for an earlier token on the controller
  stat: { path: "<%= kubeControllerPath(k3s_upgrade_fetch) %>/<%= k3s_snapshot_host + k3s_saved_token %>", get_checksum: true }
  delegate_to: localhost
  become: false
  register: k3s_fetched_token_stat

# Another cluster may have the same host names. Its token decrypts its snapshots, so it is never replaced.
- name: Copy snapshot and token to the controller
  fetch: { src: <%= item %>, dest: "<%= k3s_upgrade_fetch + (k3s_has_other_token ? '/' + k3s_copy_name : '') %>" }
  loop: <%= [k3s_saved_token, ...k3s_newest.map(file => file.path)] %>
  vars:
    k3s_newest: <%= (k3s_snapshots.files ?? []).toSorted((a, b) => b.mtime - a.mtime).slice(0, 1) %>
    k3s_copy_name: <%= facts.k3s.cluster.ca.slice(0, 12) %>-<%= facts.time.epoch %>
    k3s_has_other_token: <%= k3s_fetched_token_stat.stat.exists && k3s_fetched_token_stat.stat.checksum !== k3s_token_stat.stat.checksum %>

- name: Keep snapshot and token out of git
  kube_ignore_keys: { path: <%= kubeControllerPath(k3s_upgrade_fetch) %>, directory: <%= kubeControllerPath(k3s_upgrade_fetch) %>, layout: snapshots }
