# The datastore type of each server, used to choose the server to back up.
k3s_backup_kinds: >-
  <%= Object.fromEntries(k3s_servers.map(host => [host, hostvars[host].k3s_datastore?.stdout?.trim() ?? 'none'])) %>
k3s_backup_server: <%= k3sBackupServer({ kube_answering, k3s_backup_kinds, k3s_servers }) %>
k3s_backup_kind: <%= k3s_backup_kinds[k3s_backup_server] ?? 'none' %>
k3s_is_backup_server: <%= inventory_hostname === k3s_backup_server %>
k3s_backup_copies_live: <%= k3s_is_backup_server && k3s_backup_kind === 'sqlite' && sqlite !== 'stop' %>

k3s_backup_time: <%= new Date(hostvars[k3s_backup_server].facts.time.epoch * 1000).toISOString().slice(0, 19) %>Z
k3s_backup_cluster_dir: <%= kubeControllerPath(backup_dir) %>/<%= cluster_context %>
k3s_backup_name: <%= k3s_backup_time.replaceAll(':', '') %>
k3s_backup_identity: <%= hostvars[k3s_backup_server].facts.k3s.cluster %>
k3s_backup_staging_dir: <%= k3s_backup_cluster_dir %>/<%= kubeBackupStagingName(k3s_backup_name, k3s_backup_identity) %>
k3s_backup_hosts: <%= k3s_servers.filter(host => ansible_play_hosts.includes(host)) %>

k3s_backup_files: <%= k3sBackupFiles({ k3s_backup_hosts, hostvars }) %>
k3s_backup_manifest:
  format: 1
  cluster: <%= cluster_context %>
  origin: <%= kubeBackupOrigin(k3s_backup_identity, { ansible_inventory_sources, kube_servers, kube_addresses }) %>
  time: <%= k3s_backup_time %>
  version: <%= hostvars[k3s_backup_server].facts.k3s.installed %>
  datastore: <%= k3s_backup_kind %>
  server: <%= k3s_backup_server %>
  servers: <%= k3s_servers %>
  agents: <%= k3s_agents %>
  nodes: <%= kube_known_nodes.map(node => node.name) %>
  files: <%= k3s_backup_files %>
