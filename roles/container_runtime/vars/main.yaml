container_runtime_packages: >-
  <%= kube_own_runtime ? kube_runtime.packages : container_runtime_choices[container_runtime] %>
container_runtime_choices: { docker: <%= docker_packages %>, containerd: <%= containerd_packages %>, crio: <%= crio_packages %> }
