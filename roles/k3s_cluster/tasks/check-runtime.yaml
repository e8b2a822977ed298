- name: Compare the container runtime with the settings of k3s
  k3s_runtime_check:
    runtime: <%= container_runtime %>
    asked_driver: "<%= cgroup_driver === 'auto' ? null : cgroup_driver %>"
    driver: <%= kube_cgroup_driver %>
    kubelet_driver: <%= kube_kubelet_driver %>
    docker: <%= k3s_settings['docker'] === true %>
    repository: <%= (vars.container_runtime_repository ?? null) !== null %>
    package_manager: <%= k3s_package_manager %>
  register: k3s_runtime_check
