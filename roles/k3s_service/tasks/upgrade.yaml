# Switches to the target release without writing any configuration.
- include_role: { name: k3s_node_name }

- import_tasks: state.yaml

# A node set up by another installer has no record of its loaded files, which is not in itself a reason to restart it.
- import_tasks: run.yaml
  when: facts.k3s.managed || k3s_previous_release !== null || facts.k3s.installed !== k3s_release || k3s_running !== k3s_release
