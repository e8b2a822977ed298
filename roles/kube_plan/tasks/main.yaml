- name: Show the plan
  set_summary: <%= kubePlanSummary({ hostvars, ansible_play_hosts_all, ansible_play_hosts, ansible_check_mode }) %>
