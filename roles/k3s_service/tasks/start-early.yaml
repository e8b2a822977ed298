# Starts a node of a new cluster. The next invocation of this role waits until the node is Ready and reports any failure.
- import_tasks: configure.yaml

- import_tasks: state.yaml

- name: Start the first server
  when: k3s_is_first_server
  block:
    - include_role: { name: kube_rolling, tasks_from: controllers/begin }
      vars: { kube_controllers: <%= k3s_controllers %> }
      when: k3s_controllers.length > 0

    - import_tasks: start.yaml
  rescue:
    - import_tasks: failed.yaml

# No node can join a server that crashes.
- include_role: { name: kube_rolling, tasks_from: controllers }
  when: k3s_is_first_server && k3s_controllers.length > 0

- name: Wait for the first server
  when: k3s_is_first_server
  block:
    # k3s reports startup before the kubelet parses its arguments. Servers that join with an invalid one would break etcd quorum.
    # Agents do not wait: one that registers after the controllers have started can need 30 s for a heartbeat.
    - name: Wait until the first server is Ready
      k8s_wait:
        api: true
        node: "<%= k3s_is_node ? k3s_node_name : omit %>"
        ready: "<%= k3s_is_node ? true : omit %>"
        without_network: <%= k3s_is_node && k3s_awaits_network %>
        kubectl: <%= k3s_kubectl %>
        timeout: <%= k3s_ready_timeout %>
        sleep: 0.5
      when: k3s_api_servers.includes(inventory_hostname) && k3s_early_servers.length > 1
  rescue:
    - import_tasks: failed.yaml

# A virtual address may not work until a server is Ready. In that case, the node is started later, in the normal order.
- name: Check whether the join endpoint is already reachable
  wait_for: { host: "<%= k3s_joined_at[0] %>", port: "<%= k3s_joined_at[1] %>", timeout: <%= 2 * cluster_timeout_factor %>, msg: no answer }
  failed_when: false
  when: k3s_joined_at !== null
  register: k3s_early_endpoint

- name: Start without waiting
  when: k3s_joined_at === null || k3s_early_endpoint.msg !== 'no answer'
  block:
    - name: Start k3s in the background
      command: { argv: [systemctl, enable, --now, --no-block, <%= k3s_unit %>] }
      when: "!k3s_is_first_server"

    - name: Record the loaded files
      copy: { content: "<%= k3s_state.digest + '\\nstarted\\n' %>", dest: <%= k3s_loaded_file %>, mode: '0600' }
      changed_when: false
      diff: false

    - name: Mark the node as started early
      set_fact: { k3s_started_early: true }

    - import_tasks: new-node.yaml
