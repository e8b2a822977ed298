- name: Compare the files with those that k3s has loaded
  k3s_service_state:
    unit: <%= k3s_unit %>
    init: "<%= k3s_openrc ? 'openrc' : 'systemd' %>"
    binary: <%= k3s_binary_path %>
    release_binary: <%= k3s_release_path %>
    config_dir: <%= k3s_config_dir %>
    data_dir: <%= k3s_data_dir %>
    systemd_dir: <%= systemd_dir %>
    files: <%= k3s_service_files.filter(file => file.read).map(file => file.dest) %>
  register: k3s_state
