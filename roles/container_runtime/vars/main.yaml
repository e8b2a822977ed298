container_runtime_packages: >-
  <%= kube_own_runtime ? kube_runtime.packages : container_runtime_choices[container_runtime] %>
container_runtime_choices: { docker: <%= docker_packages %>, containerd: <%= containerd_packages %>, crio: <%= crio_packages %> }
container_runtime_defaults:
  docker: { package: docker.io, program: dockerd }
  containerd: { package: containerd, program: containerd }
  crio: { package: cri-o, program: crio }
container_runtime_default: <%= container_runtime_defaults[container_runtime] ?? null %>
container_runtime_is_default: <%= container_runtime_default?.package === container_runtime_packages.join() %>
