- name: Show the nodes
  vars: { tsplay_topic: overview }
  kube_membership: "<%= { ...kube_membership_request, answers: kube_answers, hosts: kube_inventory_hosts, report: true } %>"
  run_once: true
