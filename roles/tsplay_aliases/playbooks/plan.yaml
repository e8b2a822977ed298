- part: In check mode, shows the steps that earlier plays have recorded.

- name: Show the plan
  hosts: "<%= vars.ansible_check_mode ? kube_hosts : [] %>"
  gather_facts: false
  roles: [kube_plan]
