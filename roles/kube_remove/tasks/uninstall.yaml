# Runs on a host whose node was removed, or on which an interrupted run left an installation.
# Only the latter needs facts here; check-host.yaml has gathered those of a removed host.
- name: Gather facts for the uninstall
  setup: { gather_timeout: <%= cluster_facts_timeout %> }
  when: vars.kube_idle_files?.stat?.exists === true

- name: Uninstall the node
  when:
    - vars.kube_leaving_facts?.unreachable !== true
    - vars.kube_idle_files?.stat?.exists === true || kube_removed_nodes.some(node => node.host === inventory_hostname)
  block:
    - name: Name the step
      set_fact: { tsplay_step: [wipe, <%= inventory_hostname %>] }

    # This runs the same tasks as tsplay reset.
    - name: Reset the host
      include_role: { name: kube_cluster, tasks_from: steps/wipe }
