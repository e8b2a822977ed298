# chooseMembers in roles/lib/membership/members.ts decides.
- name: Choose the hosts that join and leave
  kube_membership: "<%= { ...kube_membership_request, ...kube_found } %>"
  vars:
    tsplay_topic: overview
    kube_found:
      answers: <%= kube_answers %>
      errors: <%= kube_answer_errors %>
      hosts: <%= kube_inventory_hosts %>
      volumes: <%= vars.kube_volume_list?.volumes ?? [] %>
      spares: <%= vars.kube_spare_record ?? {} %>
      untouched: <%= kubeUntouchedHosts(kube_agents, hostvars) %>
      leaving: <%= vars.kube_leaving_record?.json ?? '' %>
      cluster: <%= cluster_context %>
      release: <%= kube_requested_release %>
      external_database: <%= kube_external_database %>
      # Only scale chooses the hosts that join, and it must not choose a skipped one.
      limit: "<%= vars.ansible_limit || (groups.tsplay_skipped && kube_operation.removes === 'surplus') ? ansible_play_hosts_all : null %>"
      active: <%= ansible_play_hosts %>
      joined: <%= vars.kube_after_joins === true && !ansible_check_mode %>
  run_once: true
  register: kube_membership
