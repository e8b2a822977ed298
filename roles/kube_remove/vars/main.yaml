# This host's node if it is being removed, otherwise null.
kube_leaving_node: <%= kube_removal.leave.find(node => node.host === inventory_hostname) ?? null %>

# kube_leaving_still_running is true if the node is still Ready but its host is unreachable, so the service cannot be stopped.
kube_leaving_conditions: <%= vars.kube_leaving_down?.seen ?? ' Ready=True' %>
kube_leaving_still_running: <%= vars.kube_leaving_facts?.unreachable === true && kube_leaving_node.ready && kube_leaving_conditions.includes(' Ready=True') %>

kube_leaving_host_reachable: <%= kube_leaving_node !== null && vars.kube_leaving_facts?.unreachable !== true %>
# A host that could not be read was matched by its name or address, and may be another machine.
kube_leaving_host_known: <%= kube_leaving_host_reachable && vars.kube_owner?.state !== 'unreachable' %>

kube_removal_drains: >-
  <%= kubeRemovalDrains({ kube_removal, hostvars, k3s_drain: kube_drain, k3s_drain_timeout: cluster_drain_timeout }) %>
# The nodes that an interrupted removal has left cordoned.
kube_abandoned_names: <%= kube_removal.nodes.filter(node => node.cordoned && node.labels?.['tsplay.dev/cordoned'] === 'removal').map(node => node.name) %>
# The nodes that the removal cordons. Nodes that were cordoned by someone else are never uncordoned.
kube_drained_names: <%= kube_removal_drains.filter(node => !node.cordoned || kube_abandoned_names.includes(node.name)).map(node => node.name) %>
kube_drain_failures: "<%= cluster_remove_force ? [] : (vars.kube_drained?.results ?? []).filter(result => result.failed) %>"
kube_not_drained: <%= kube_drain_failures.map(result => result.item.name) %>
# The output of the `leave` step, one line per node. Check mode assumes that all removals succeed.
kube_remove_lines: "<%= ansible_check_mode ? kube_removal.leave.map(node => 'gone ' + node.name) : vars.kube_removed?.stdout_lines ?? [] %>"
kube_removed_names: <%= kube_remove_lines.filter(line => /^(gone|absent) /.test(line)).map(line => line.split(' ')[1]) %>
kube_drain_reasons: <%= kube_drain_failures.map(result => result.item.name + ' (' + result.msg.split('\nkubectl printed')[0] + ')') %>
kube_not_removed_reasons: "<%= [...kube_drain_reasons, ...kube_remove_lines.filter(line => line.startsWith('kept ')).map(line => line.slice(5))] %>"

# Hosts on which the distribution is still installed.
kube_not_cleaned: >-
  <%= kube_removed_nodes.map(node => node.host).filter(host => host !== null && hostvars[host].kube_leaving_facts?.unreachable === true) %>
# The cluster's hosts after the change. Includes agentless servers, since the API may not list one that is down.
kube_node_hosts: <%= kubeNodeHosts({ groups, server_group, kube_agents, kube_removed_nodes, hostvars, kube_removal }) %>
