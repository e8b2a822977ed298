# An unreachable host is not an error here; the playbook decides later how to handle it.
- name: Read the installation of the host
  kube_installation: { gather_timeout: <%= 30 * cluster_timeout_factor %> }
  ignore_unreachable: true
  register: kube_installation
