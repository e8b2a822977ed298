# Switches to the release of the run, and writes no configuration.
- import_tasks: state.yaml

# A node of another installer has no record of its loaded files. That alone is no reason to restart it.
- import_tasks: run.yaml
  when: facts.k3s.managed || k3s_left_release !== null || facts.k3s.installed !== k3s_release || k3s_running !== k3s_release
