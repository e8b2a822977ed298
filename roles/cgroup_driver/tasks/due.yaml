# Adds what the role would do to the reasons to restart. Changes nothing.
- include_tasks: containerd-read.yaml
  when: container_runtime === 'containerd'

- include_tasks: crio-read.yaml
  when: container_runtime === 'crio'

- include_tasks: unread.yaml
  when: "['containerd', 'crio'].includes(container_runtime)"

- name: Request a restart for the runtime
  kube_restart_reason: { names: [the container runtime], needs: "<%= cgroup_stops_pods ? 'pods' : 'runtime' %>" }
  when: cgroup_stops_pods || cgroup_needs_restart
  vars:
    cgroup_needs_restart: <%= ['containerd', 'crio'].includes(container_runtime) && (vars.cgroup_changed_files.stdout !== '' || vars.cgroup_differs) %>
    cgroup_differs: "<%= container_runtime === 'crio' ? cgroup_crio_wanted !== cgroup_crio_current : cgroup_containerd_wanted !== cgroup_containerd_now %>"
