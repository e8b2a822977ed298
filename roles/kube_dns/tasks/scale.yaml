- include_tasks: read.yaml
  vars: { kube_dns_stage: found }

- name: Set the number of replicas of CoreDNS
  command: { argv: "<%= [...kube_dns_kubectl, 'scale', 'deployment/coredns', `--replicas=${item}`] %>" }
  loop: <%= [kube_dns_plan.replicas] %>
  delegate_to: <%= kube_api_host %>
  when: "!kube_dns_plan.stages.includes('scaled')"
  register: kube_dns_scaled

- include_tasks: read.yaml
  vars: { kube_dns_stage: settled }
  when: "!ansible_check_mode && !kube_dns_plan.stages.includes('settled')"

- name: Move replicas of CoreDNS to the nodes without one
  command: { argv: "<%= [...kube_dns_kubectl, 'delete', 'pod', '--wait=false', '--ignore-not-found', ...kube_dns_plan.surplus] %>" }
  delegate_to: <%= kube_api_host %>
  when: kube_dns_plan.surplus.length > 0
  register: kube_dns_moved

- include_tasks: read.yaml
  vars: { kube_dns_stage: ready }
  when: "!ansible_check_mode && (kube_dns_scaled.changed || kube_dns_moved.changed)"
