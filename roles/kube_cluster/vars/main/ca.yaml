# The `source` argument of the module kube_ca_files. It uses the first server's cluster_ca_dir.
kube_ca_request:
  dir: <%= hostvars[kube_servers[0]].cluster_ca_dir %>
  base: <%= vars.inventory_dir ?? '.' %>
  layout: <%= kube_authorities %>
