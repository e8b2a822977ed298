# k3s needs the token when the agent has no valid certificate, or no node. The API may pause while servers join.
- name: Register the join token of the agent
  k3s_join_token:
    node: <%= k3s_node_name %>
    token: <%= k3s_credential.token %>
    ttl: <%= String(k3s_join_token_ttl ?? 0) %>
    kubectl: <%= hostvars[k3s_join_token_host].k3s_kubectl %>
    timeout: <%= 20 * cluster_timeout_factor %>
    wait: <%= k3s_join_token_wait %>
  delegate_to: <%= k3s_join_token_host %>
  no_log: true
  register: k3s_join_token
  # Nothing has checked a single new server yet. If it has crashed, its own turn reports why.
  failed_when: k3s_join_token.failed && !(vars.k3s_start_only === true && k3s_early_servers.length === 1)
  until: "!k3s_join_token.failed"
  retries: <%= 10 * cluster_timeout_factor %>
  delay: 2
  when: "['own', 'new'].includes(k3s_credential.kind) && !ansible_check_mode"

# An agent that still has its node uses its certificate.
- name: Check that the server accepts the join token
  fail:
    code: cache
    msg: <%= k3s_join_token_host %> has stored the join token of <%= k3s_node_name %> twice, and still refuses it, so its cache of Secrets has stalled
    remedies:
      - Restart k3s on <%= k3s_join_token_host %>, and repeat the command
  when: k3s_join_token.accepted === false && (facts.k3s.role === null || k3s_is_unregistered)

- name: Note that the join token is new
  set_fact: { k3s_has_new_join_token: true }
  when: k3s_join_token.changed
