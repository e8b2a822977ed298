- name: Refuse a host with another Kubernetes distribution
  fail:
    code: other-distribution
    msg: this host has <%= kube_other_distribution %>, but the inventory is for <%= kube_distribution %>
    setting: distribution
    remedies:
      - Set distribution, or reset the host with its former inventory
  when: kube_other_distribution !== null

- include_role: { name: api_vip, tasks_from: check }
  when: api_vip !== null && kube_api_servers.includes(inventory_hostname)

- include_role: { name: kube_cluster, tasks_from: steps/check }

# Skip the probe if the service is already running. Checking only the facts keeps repeated runs fast.
- include_tasks: look.yaml
  when: preflight_is_new

# Changing the runtime or the cgroup driver would orphan the pods of a running node.
- include_role: { name: cgroup_driver, tasks_from: refuse }

- name: Check that this host can be a node
  kube_preflight:
    identity: <%= preflight_identity %>
    others: <%= preflight_host_comparison.twins[inventory_hostname] ?? [] %>
    usual_clock_ms: <%= preflight_host_comparison.clock_ms %>
    taken: <%= preflight_taken %>
    host: <%= preflight_host %>
    limits: <%= preflight_limits %>
    cluster: <%= preflight_cluster %>
    findings: <%= [vars.preflight_probe, vars.container_runtime_offered].flatMap(result => result?.stdout_lines ?? []) %>
    problems: <%= [...kube_check.problems, ...preflight_address_problems] %>
    warnings: <%= kube_check.warnings %>
    skip: <%= preflight_skip %>
  register: preflight_result

- name: Report problems
  assert:
    code: unfit-host
    that: preflight_result.problems.length === 0
    problems: <%= preflight_result.problems %>
