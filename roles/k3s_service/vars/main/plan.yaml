# Inputs for the plan that check mode prints.
k3s_creates_cluster: <%= k3s_is_first_server && k3s_joined_at === null %>
k3s_planned: "<%= vars.k3s_config_file ? k3s_planned_settings : null %>"
k3s_planned_settings: >-
  <%= k3sNextSettings({ k3s_wanted_config: k3s_config, k3s_registration, k3s_args, k3s_environment_given: k3s_environment, kube_own_facts }) %>
k3s_planned_files: >-
  <%= k3sChangedFiles(vars.k3s_unit_files, vars.k3s_secret_files, vars.k3s_runtime_files, vars.k3s_runtime_gone, vars.node_prep_written) %>
k3s_planned_step: >-
  <%= k3sPlannedStep({ k3s_needs_start, k3s_restart, k3s_actual, k3s_planned, k3s_from_release, k3s_release, k3s_creates_cluster, k3s_planned_files }) %>
