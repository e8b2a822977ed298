- import_role: { name: kube_cluster, tasks_from: survey/require-answer }

- name: Choose the server that runs the commands
  set_fact:
    k3s_encryption_server: <%= k3s_encryption_primary %>
    k3s_encryption_node_name: <%= k3s_node_name %>

- import_tasks: encryption/status.yaml

- name: Check for an interrupted attempt to enable encryption
  stat: { path: <%= k3s_encryption_file %> }
  when: inventory_hostname === k3s_encryption_primary
  register: k3s_encryption_marker

- name: Plan the steps
  k3s_encryption_plan:
    status: "<%= hostvars[k3s_encryption_primary].k3s_encryption.stdout %>"
    release: <%= hostvars[k3s_encryption_primary].facts.k3s.installed %>
    enable: <%= enable %>
    rotate: <%= rotate %>
    interrupted: <%= hostvars[k3s_encryption_primary].k3s_encryption_marker.stat.exists %>
    configured: <%= String(k3s_given_settings['secrets-encryption'] ?? false) === 'true' %>
  register: k3s_encryption_plan

- include_role: { name: kube_plan, tasks_from: make }
  vars: { kube_request: "<%= k3sEncryptionRequest(k3s_encryption_plan.steps, unique([k3s_encryption_primary, ...k3s_servers])) %>" }
  when: enable || rotate
