- include_tasks: read.yaml
  vars: { kube_dns_stage: found }

- name: Plan the wait of an earlier run
  when: kube_dns_read.plan.isUnchecked
  block:
    - name: Repeat the wait for the replicas
      vars: { tsplay_topic: step }
      kube_check_step: { phase: check-dns, note: 'unfinished: replicas of CoreDNS' }
      changed_when: ansible_check_mode

    - include_role: { name: kube_plan }
      when: ansible_check_mode

- name: Record the wait for the replicas
  kube_patch: "<%= { ...kube_dns_deployment, patch: { metadata: { annotations: { 'tsplay.dev/unchecked': 'replicas' } } } } %>"
  delegate_to: <%= kube_api_host %>
  changed_when: false
  when: "!ansible_check_mode && (!kube_dns_read.plan.stages.includes('settled') || kube_dns_read.plan.surplus.length > 0)"

- name: Set the number of replicas of CoreDNS
  kube_patch: "<%= { ...kube_dns_deployment, patch: { spec: { replicas: item } }, summary: 'change the number of replicas of CoreDNS' } %>"
  loop: <%= [kube_dns_read.plan.replicas] %>
  delegate_to: <%= kube_api_host %>
  when: "!kube_dns_read.plan.stages.includes('scaled')"

- include_tasks: read.yaml
  vars: { kube_dns_stage: settled }
  when: "!ansible_check_mode && !kube_dns_read.plan.stages.includes('settled')"

- name: Move replicas of CoreDNS to the nodes without one
  kube_delete: "<%= { ...kube_dns_request, resource: 'pods', names: kube_dns_read.plan.surplus, summary: 'move replicas of CoreDNS' } %>"
  delegate_to: <%= kube_api_host %>
  when: kube_dns_read.plan.surplus.length > 0
  register: kube_dns_moved

- include_tasks: read.yaml
  vars: { kube_dns_stage: ready }
  when: "!ansible_check_mode && (kube_dns_read.plan.isUnchecked || kube_dns_moved.changed)"

- name: Record that the replicas are ready
  kube_patch: "<%= { ...kube_dns_deployment, patch: { metadata: { annotations: { 'tsplay.dev/unchecked': null } } } } %>"
  delegate_to: <%= kube_api_host %>
  changed_when: false
  when: "!ansible_check_mode && kube_dns_read.plan.isUnchecked"
