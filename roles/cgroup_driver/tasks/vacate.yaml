- import_tasks: guard.yaml

- name: Evict the pods and stop the service
  when: kube_installed.service === 'active' && vars.kube_drained_before !== true
  block:
    - import_role: { name: kube_rolling, tasks_from: open }
      vars: { kube_change: { action: restart, stops: pods, drain: true, note: container runtime or cgroup driver } }

    - name: Stop the service
      service: { name: <%= kube_unit %>, state: stopped }

    # The distribution uncordons the node once its service has started again and the node is Ready.
    - name: Mark the node to be uncordoned after the next start
      set_fact: { kube_drained_before: true }
