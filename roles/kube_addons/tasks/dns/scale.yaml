- include_tasks: read.yaml
  vars: { kube_dns_stage: found }

- name: Plan the wait of an earlier run
  when: kube_dns_is_unchecked
  block:
    - name: Repeat the wait for the replicas
      vars: { tsplay_topic: step }
      kube_check_step: { phase: check-dns, note: 'unfinished: replicas of CoreDNS' }
      changed_when: ansible_check_mode

    - include_role: { name: kube_plan }
      when: ansible_check_mode

- name: Record the wait for the replicas
  command: { argv: "<%= [...kube_dns_annotate, 'tsplay.dev/unchecked=replicas'] %>" }
  delegate_to: <%= kube_api_host %>
  changed_when: false
  when: "!ansible_check_mode && (!kube_dns_plan.stages.includes('settled') || kube_dns_plan.surplus.length > 0)"

- name: Set the number of replicas of CoreDNS
  vars: { tsplay_changes: [change the number of replicas of CoreDNS] }
  command: { argv: "<%= [...kube_dns_kubectl, 'scale', 'deployment/coredns', `--replicas=${item}`] %>" }
  loop: <%= [kube_dns_plan.replicas] %>
  delegate_to: <%= kube_api_host %>
  when: "!kube_dns_plan.stages.includes('scaled')"

- include_tasks: read.yaml
  vars: { kube_dns_stage: settled }
  when: "!ansible_check_mode && !kube_dns_plan.stages.includes('settled')"

- name: Move replicas of CoreDNS to the nodes without one
  vars: { tsplay_changes: [move replicas of CoreDNS] }
  command: { argv: "<%= [...kube_dns_kubectl, 'delete', 'pod', '--wait=false', '--ignore-not-found', ...kube_dns_plan.surplus] %>" }
  delegate_to: <%= kube_api_host %>
  when: kube_dns_plan.surplus.length > 0
  register: kube_dns_moved

- include_tasks: read.yaml
  vars: { kube_dns_stage: ready }
  when: "!ansible_check_mode && (kube_dns_is_unchecked || kube_dns_moved.changed)"

- name: Record that the replicas are ready
  command: { argv: "<%= [...kube_dns_annotate, 'tsplay.dev/unchecked-'] %>" }
  delegate_to: <%= kube_api_host %>
  changed_when: false
  when: "!ansible_check_mode && kube_dns_is_unchecked"
