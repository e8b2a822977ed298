- name: Find the snapshot
  find:
    paths: <%= hostvars[k3s_snapshot_host].k3s_settings['etcd-snapshot-dir'] ?? k3s_snapshot_host_dir + '/db/snapshots' %>
    patterns: ['<%= k3s_snapshot_name %>*']
  register: k3s_snapshots

- name: Copy snapshot and token to the controller
  fetch: { src: <%= item %>, dest: <%= k3s_upgrade_fetch %> }
  loop: <%= [k3s_saved_token, ...k3s_newest.map(file => file.path)] %>
  vars: { k3s_newest: "<%= (k3s_snapshots.files ?? []).toSorted((a, b) => b.mtime - a.mtime).slice(0, 1) %>" }
