- include_role: { name: k3s_cluster, tasks_from: quorum }
  when: "!ansible_check_mode && k3s_is_voter"
