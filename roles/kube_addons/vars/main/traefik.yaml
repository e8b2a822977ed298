# Internal variables: do not set them.
kube_traefik_charts: <%= k3sHelmController(vars.k3s_helm_controller, vars.k3s_disabled, vars.k3s_server_settings).charts %>
kube_traefik_configs: <%= kubeChartConfigs(vars.k3s_traefik_values, vars.cluster_manifests, playbook_dir, vars.inventory_dir) %>
kube_traefik_file_configs: <%= kubeChartConfigs(null, hostvars[vars.k3s_manifest_host].extra_manifests, playbook_dir, vars.inventory_dir) %>
kube_traefik_values: "<%= kube_traefik_applies ? kubeTraefikValuesText(kube_traefik_configs, kube_traefik_file_configs) : null %>"
kube_traefik_servers: <%= kube_api_servers.filter(host => ansible_play_hosts.includes(host)) %>
kube_traefik_upgrades: <%= kube_traefik_servers.some(host => ![null, hostvars[host].k3s_release].includes(hostvars[host].k3s_running)) %>
kube_traefik_host: <%= kube_api_host ?? kube_traefik_servers[0] ?? inventory_hostname %>

kube_traefik_file: <%= kube_data_dir %>/server/manifests/<%= kubeFirstConfigsFile() %>
kube_traefik_first_configs: >-
  <%= kubeFirstConfigs(kube_traefik_charts, vars.k3s_release, kube_traefik_configs, kube_traefik_file_configs) %>
kube_traefik_addon: <%= kubeFirstConfigsFile().split('.')[0] %>
