- include_tasks: switch.yaml
  when: k3s_restore_changes_release

- import_tasks: firewall.yaml
  when: k3s_has_new_servers || (k3s_restore_resumes && facts.k3s.managed)

- import_tasks: server-url.yaml

# The restored data may lack the join token of the agent, or have another server token.
- include_role: { name: k3s_agent, tasks_from: follow }
  vars: { k3s_answering_api_host: <%= k3s_restore_api_host %> }
  when: "!ansible_check_mode"

- import_tasks: ca-hash.yaml

- import_tasks: password.yaml

# The restored Node may have another subnet.
- include_role: { name: k3s_service, tasks_from: drop-subnet }

- name: Start k3s-agent
  k3s_start: { unit: <%= k3s_unit %>, data_dir: <%= k3s_data_dir %>, token_grace: <%= k3s_token_grace %>, timeout: <%= k3s_start_timeout %> }
  register: k3s_started

- import_tasks: ready.yaml

- include_role: { name: k3s_power, tasks_from: remember.yaml }

- name: Store the node name
  set_fact: { k3s_restore_node_name: <%= k3s_node_name %> }
