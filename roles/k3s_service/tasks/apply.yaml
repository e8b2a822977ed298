- name: Change the container runtime or its cgroup driver
  when: k3s_found.runtime === 'pods'
  block:
    - name: Stop k3s
      service: { name: <%= k3s_unit %>, state: stopped }

    - include_role: { name: cgroup_driver }
      vars: { cgroup_driver_rolls: true, kube_drained_before: true }

- include_role: { name: cgroup_driver, tasks_from: restart }
  when: k3s_found.runtime === 'restart'

- include_tasks: configure.yaml
  when: "!k3s_keeps_files"

- include_tasks: restart.yaml
  when: k3s_due.start !== null

- include_tasks: watch.yaml
  when: [kube_saves, kube_since !== null, kube_turn.wait !== null]
