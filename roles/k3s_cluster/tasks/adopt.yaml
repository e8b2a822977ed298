- import_role: { name: k3s_cluster, tasks_from: node-network }

- name: Check that no setting is lost
  k3s_losses:
    actual: <%= facts.k3s %>
    next: <%= k3s_next %>
    hostname: <%= facts.hostname %>
    url: "<%= k3s_is_first_server || (kube_is_server && k3s_external_database) ? null : k3s_join_url %>"
    servers: <%= k3s_adopt_servers %>
    registries: "<%= typeof registries_config_yaml === 'string' ? fromYaml(registries_config_yaml) : registries_config_yaml %>"
    files: <%= Object.keys(k3s_files) %>
    accept: <%= discard_settings %>
  register: k3s_losses
