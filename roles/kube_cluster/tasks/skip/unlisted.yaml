- name: Name the servers that the list lacks
  kube_plan_extras: { code: unreachable, warnings: "<%= kubeSilentHosts(kube_servers, hostvars).map(host => `${host} does not answer, so its snapshots are not listed`) %>" }
  run_once: true
