# Nodes may reach the API from addresses that tsplay does not know, such as those of a load balancer. No file has the rules yet,
# so the host drops them by itself if the run ends here.
- name: Restrict the API on trial
  vars: { tsplay_changes: [restrict the sources of the API] }
  script: { cmd: api-trial.sh start <%= firewall_table_file %> <%= 60 * cluster_timeout_factor %>, stdin: <%= firewall_table.table %> }

- name: Wait for the heartbeats of the nodes
  kube_lost_nodes: { kubectl: <%= kube_kubectl %>, timeout: <%= 30 * cluster_timeout_factor %> }
  delegate_to: <%= kube_api_host %>
  run_once: true
  failed_when: false
  ignore_unreachable: true
  register: firewall_heartbeats

- when: firewall_heartbeats.lost?.length !== 0
  block:
    - name: Open the API again
      script: api-trial.sh end <%= firewall_table_file %>

    - name: Check that the nodes have kept the API
      fail:
        code: firewall
        msg: with firewall_api_from, <%= firewall_heartbeats.lost?.join(', ') ?? kube_api_host %> lost the API, so it is open again
        setting: firewall_api_from
        remedies:
          - Add the addresses that the servers see for these nodes, such as those of a load balancer or a NAT
