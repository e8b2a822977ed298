# The results of the servers that answered, in the order of the inventory.
k3s_answers: >-
  <%= k3sAnswers({ k3s_api_servers, hostvars, k3s_outside_info: vars.k3s_outside_info }) %>
k3s_answer_errors: <%= k3sAnswerErrors({ k3s_api_servers, hostvars }) %>
# Servers to ask where none of this run answers.
k3s_outside_servers: <%= k3sOutsideServers({ k3s_api_servers, hostvars, ansible_play_hosts_all }) %>
k3s_inventory_hosts: <%= k3sInventoryHosts({ k3s_nodes, k3s_servers, hostvars, k3s_addresses }) %>

# The node of this host, if it leaves.
k3s_leaving_node: <%= k3s_removal.leave.find(node => node.host === inventory_hostname) ?? null %>

# Whether its k3s still runs, and cannot be stopped since the host does not answer.
k3s_leaving_seen: <%= vars.k3s_leaving_down?.seen ?? ' Ready=True' %>
k3s_leaving_runs: <%= vars.k3s_leaving_facts?.unreachable === true && k3s_leaving_node.ready && k3s_leaving_seen.includes(' Ready=True') %>

k3s_leaving_host_answers: <%= k3s_leaving_node !== null && vars.k3s_leaving_facts?.unreachable !== true %>

k3s_removal_drains: <%= k3sRemovalDrains({ k3s_removal, hostvars, k3s_drain, k3s_drain_timeout }) %>
# The nodes that this run cordons; others stay as they are.
k3s_drained_names: <%= k3s_removal_drains.filter(node => !node.cordoned).map(node => node.name) %>
k3s_drain_failures: "<%= k3s_remove_force ? [] : (vars.k3s_drained?.results ?? []).filter(result => result.failed) %>"
k3s_not_drained: <%= k3s_drain_failures.map(result => result.item.name) %>
# What remove.sh reported, a line for each node.
k3s_remove_lines: <%= vars.k3s_removed?.stdout_lines ?? [] %>
k3s_removed_names: <%= k3s_remove_lines.filter(line => /^(gone|absent) /.test(line)).map(line => line.split(' ')[1]) %>
k3s_drain_reasons: <%= k3s_drain_failures.map(result => result.item.name + ' (' + result.msg.split('\nkubectl printed')[0] + ')') %>
k3s_not_removed_reasons: "<%= [...k3s_drain_reasons, ...k3s_remove_lines.filter(line => line.startsWith('kept ')).map(line => line.slice(5))] %>"

k3s_remove_arguments: <%= [k3s_binary_path, k3s_member_timeout, ...k3sRemoveArguments({ k3s_removal, k3s_not_drained })].map(quote).join(' ') %>

# A server joins through another one: by itself it would not find the others, had it lost its data. The last one names itself.
k3s_new_server: <%= k3sNewServer({ k3s_removal, inventory_hostname }) %>
k3s_new_server_address: >-
  <%= k3s_addresses[k3s_new_server].includes(':') ? '[' + k3s_addresses[k3s_new_server] + ']' : k3s_addresses[k3s_new_server] %>
# A `server:` that leads to one of those that leave: by name or by address.
k3s_leaving_addresses: <%= k3sLeavingAddresses({ k3s_removal, k3s_addresses, hostvars }) %>
k3s_leaving_url: >-
  ^(?<before>server:\s*['"]?https://)\[?(?:<%= k3s_leaving_addresses.map(address => address.replace(/[.*+?^()|[\]\\]/g, '\\$&')).join('|') %>)\]?(?=:|/|['"]?\s*$)

# Hosts that still have k3s.
k3s_not_cleaned: >-
  <%= k3s_removed_nodes.map(node => node.host).filter(host => host !== null && hostvars[host].k3s_leaving_facts?.unreachable === true) %>
# The hosts of the cluster after the change. A server without an agent may be down and unknown: it counts.
k3s_node_hosts: <%= k3sNodeHosts({ groups, server_group, k3s_agents, k3s_removed_nodes, hostvars, k3s_removal }) %>
