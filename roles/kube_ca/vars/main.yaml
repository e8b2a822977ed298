# The arguments of the module kube_ca_files. The first server decides.
kube_ca_request:
  dir: <%= hostvars[kube_servers[0]].cluster_ca_dir %>
  base: <%= vars.inventory_dir ?? '.' %>
  layout: <%= kube_authorities %>
