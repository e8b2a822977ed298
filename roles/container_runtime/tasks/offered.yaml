# Preflight runs this file, because Enterprise Linux lacks some of the default packages.
- name: Check that dnf provides the default packages
  script: offered.sh <%= container_runtime_query_args.map(quote).join(' ') %>
  vars:
    container_runtime_query_args:
      - "<%= container_runtime_is_default && container_runtime_repository === null ? container_runtime_default.package : '' %>"
      - <%= container_runtime_default?.program ?? '' %>
      - <%= kube_host_packages.find(name => name === 'containernetworking-plugins') ?? '' %>
  check_mode: false
  changed_when: false
  register: container_runtime_offered
