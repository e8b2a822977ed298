- include_tasks: step.yaml
  when: inventory_hostname === k3s_encryption_primary
