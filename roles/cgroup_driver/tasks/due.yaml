# Sets cgroup_postponed to what the role would do: `pods` stop, a `restart` of the runtime, or null. Changes nothing.
- include_tasks: containerd-read.yaml
  when: container_runtime === 'containerd'

- include_tasks: crio-read.yaml
  when: container_runtime === 'crio'

- include_tasks: unread.yaml
  when: "['containerd', 'crio'].includes(container_runtime)"

- name: Decide what the runtime needs
  set_fact: { cgroup_postponed: "<%= cgroup_stops_pods ? 'pods' : cgroup_needs_restart ? 'restart' : null %>" }
  vars:
    cgroup_needs_restart: <%= ['containerd', 'crio'].includes(container_runtime) && (vars.cgroup_changed_files.stdout !== '' || vars.cgroup_differs) %>
    cgroup_differs: "<%= container_runtime === 'crio' ? cgroup_crio_wanted !== cgroup_crio_current : cgroup_containerd_wanted !== cgroup_containerd_now %>"
