# For prepare.yaml: nothing here depends on another host.
- include_tasks: files.yaml
  when: airgap_dir !== null

# On a node, new settings need a restart in its turn.
- name: Prepare a new host
  when: facts.k3s.role === null
  # All nodes have addresses of one family, so the facts of the first server are not needed.
  vars: { k3s_ipv6_only: <%= ipVersion(k3s_default_address) === 6 %> }
  block:
    - include_role: { name: node_prep }

    - include_role: { name: container_runtime }

- import_tasks: place.yaml
