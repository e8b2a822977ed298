container_runtime_registries: >-
  <%= typeof registries_config_yaml === 'object' ? container_runtime_registries_text : registries_config_yaml %>
container_runtime_registries_text: >-
  <%= registries_config_yaml === null ? '' : toYaml(registries_config_yaml) + '\n' %>
container_runtime_registry_keys: >-
  <%= Object.keys(fromYaml(container_runtime_registries) ?? {}).filter(key => !['mirrors', 'configs', 'auths'].includes(key)) %>

# Releases with containerd 2 read config-v3.toml.tmpl. Older releases read config.toml.tmpl, which has the older format.
container_runtime_v2: <%= k3sHasContainerd2({ k3s_release }) %>
container_runtime_template: <%= k3sContainerdTemplate({ containerd_config_template, containerd_config_extra }) %>

# Runtime settings for a k3s drop-in file. The user's settings take precedence.
container_runtime_settings: >-
  <%= k3sRuntimeSettings({ container_runtime, k3s_snapshotter, k3s_default_runtime, cluster_pause_image, k3s_user_config }) %>
container_runtime_drop_in: <%= k3s_config_dir %>/config.yaml.d/05-tsplay-runtime.yaml

container_runtime_templates: >-
  <%= ['config-v3.toml.tmpl', 'config.toml.tmpl'].map(name => k3s_data_dir + '/agent/etc/containerd/' + name) %>
container_runtime_template_file: >-
  <%= container_runtime_templates[container_runtime_v2 ? 0 : 1] %>
# The first line of each managed file. The role deletes an obsolete file only if it has this header; others belong to the user.
container_runtime_header: '# Written by tsplay.'
container_runtime_registries_file: <%= k3s_config_dir %>/registries.yaml
container_runtime_class_file: <%= k3s_data_dir %>/server/manifests/tsplay-runtime-class.yaml
container_runtime_managed_paths: >-
  <%= [container_runtime_registries_file, container_runtime_drop_in, ...container_runtime_templates, container_runtime_class_file] %>
# Files with empty content are not written.
container_runtime_all_files:
  - dest: <%= container_runtime_registries_file %>
    content: <%= container_runtime_registries %>
  - dest: <%= container_runtime_template_file %>
    content: "<%= container_runtime === 'k3s' ? container_runtime_template ?? '' : '' %>"
  - dest: <%= container_runtime_drop_in %>
    content: >-
      <%= Object.keys(container_runtime_settings).length > 0 ? toYaml(container_runtime_settings) + '\n' : '' %>
  - dest: <%= container_runtime_class_file %>
    content: <%= container_runtime_class %>
container_runtime_files: >-
  <%= container_runtime_all_files.filter(file => file.content.trim() !== '').map(file => ({ content: container_runtime_header + '\n' + file.content, dest: file.dest })) %>
container_runtime_obsolete_files: >-
  <%= k3sRuntimeUnwanted({ container_runtime_managed_paths, container_runtime_files, container_runtime_found: vars.container_runtime_found }) %>

# Since v1.29, k3s includes a RuntimeClass for every runtime that it can detect: https://github.com/k3s-io/k3s/issues/8700
container_runtime_class: <%= k3sNvidiaClass({ k3s_is_first_server, k3s_nodes, hostvars, k3s_release }) %>
