# An unreachable host is not an error here; the playbook decides later how to handle it.
- name: Read the installation of the host
  kube_installation: { gather_timeout: <%= cluster_facts_timeout %> }
  ignore_unreachable: true
  register: kube_installation
