# Reads CoreDNS until it has reached the stage kube_dns_stage.
- name: Read the replicas of CoreDNS
  script: read.sh <%= kube_dns_kubectl.map(quote).join(' ') %>
  delegate_to: <%= kube_api_host %>
  check_mode: false
  changed_when: false
  failed_when: false
  until: kube_dns_plan.stages.includes(kube_dns_stage)
  retries: <%= Math.ceil(cluster_dns_timeout / 2) %>
  delay: 2
  register: kube_dns_read

- name: Check the replicas of CoreDNS
  assert:
    code: cluster-dns
    that: kube_dns_plan.stages.includes(kube_dns_stage)
    fail_msg: "CoreDNS is not <%= kube_dns_stage %>: <%= kube_dns_read.stderr || 'see kubectl describe pods --namespace kube-system' %>"
    remedies:
      - { text: "Correct the cause, and try again", repeat: true }
    quiet: true
