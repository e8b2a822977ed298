# The change of one node. kube_rolling runs it after its guards and the drain, then waits until the node is Ready. After a failure, it runs failed.yaml.
# `pods` is a change that stops the pods; `restart` only restarts the runtime.
- name: Change the container runtime or its cgroup driver
  when: k3s_found.runtime === 'pods'
  block:
    - name: Stop k3s
      service: { name: <%= k3s_unit %>, state: stopped }

    - name: Configure the new runtime or driver
      include_role: { name: cgroup_driver }
      vars: { cgroup_driver_rolls: true, kube_drained_before: true }

- name: Restart the container runtime with its new settings
  include_role: { name: cgroup_driver, tasks_from: restart }
  when: k3s_found.runtime === 'restart'

- name: Write config.yaml and the service files
  include_tasks: configure.yaml
  when: "!k3s_keeps_files"

# An argument may still name such a file. Its loss must show while the change can be undone.
# The checkpoint also has the record of these files, so that must not change after the turn.
- name: Delete the files that left k3s_files
  include_tasks: files.yaml
  when: kube_is_server && !k3s_keeps_files && Object.keys(k3s_files).length + facts.k3s.files.length > 0

# config.yaml comes first: without data and without `server`, k3s would create a cluster.
- name: Give up the data of a removed member
  include_tasks: rejoin.yaml
  when: k3s_found.rejoins && !ansible_check_mode

- name: Let the node register again
  include_tasks: register-again.yaml
  when: k3s_found.unregistered && facts.k3s.role !== null && !ansible_check_mode

- name: Delete the external addresses that flannel no longer uses
  include_tasks: flannel-addresses.yaml
  when: k3s_due.formerAddresses !== undefined && kube_api_host !== null

- name: Switch to the wanted binary
  include_tasks: switch.yaml
  when: k3s_due.start !== null

- include_tasks: early-agent.yaml
  when: [vars.k3s_started_early === true, vars.k3s_new_node !== undefined, "!kube_is_server && !k3s_restart", k3s_due.start !== null, kube_turn.wait !== null]

- name: Start or restart k3s
  include_tasks: start.yaml
  when: k3s_due.start !== null && vars.k3s_start_is_open !== true

# Also runs if an earlier run has started k3s, and then failed here.
- name: Compare the cgroup drivers
  include_role: { name: cgroup_driver, tasks_from: agree }
  vars: { cgroup_asked_host: <%= kube_turn.wait.host %> }
  when: k3s_is_node && kube_turn.wait !== null && k3s_drivers_may_differ && !ansible_check_mode

# A crash loop starts the rollback early.
- name: Check that k3s keeps running
  include_tasks: watch.yaml
  when: ["!ansible_check_mode", k3s_watches]
