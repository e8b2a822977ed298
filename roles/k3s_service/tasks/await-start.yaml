# Network policies have no effect on the node before this.
- name: Wait until k3s has started
  block:
    - name: Wait for the service
      k3s_start: { unit: <%= k3s_unit %>, timeout: <%= k3s_start_timeout %> }
      changed_when: false

    - name: Record that k3s has started
      set_fact: { k3s_start_is_open: false }
  rescue:
    - import_tasks: failed.yaml
