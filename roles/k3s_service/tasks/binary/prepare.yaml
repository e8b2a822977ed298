# Used by the playbook prepare.yaml. These tasks must not depend on other hosts.
- include_tasks: files.yaml
  when: airgap_dir !== null

# Existing nodes are skipped, because changing their settings requires a rolling restart.
- name: Prepare a new host
  when: facts.k3s.role === null
    # All nodes use the same IP family, so this host's address can replace the first server's facts.
  vars: { k3s_ipv6_only: <%= ipVersion(k3s_default_address) === 6 %> }
  block:
    - include_role: { name: node_prep }

    - include_role: { name: container_runtime }

- import_tasks: place.yaml
