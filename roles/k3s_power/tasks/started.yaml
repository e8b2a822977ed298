- include_role: { name: k3s_cluster, tasks_from: node-name }

- name: Start k3s
  k3s_start: { unit: <%= k3s_unit %>, data_dir: <%= k3s_data_dir %>, timeout: <%= k3s_start_timeout %> }
  register: k3s_started

# The servers may have started since the survey.
- include_role: { name: kube_cluster, tasks_from: survey/api }
  when: "!kube_is_server && kube_api_host === null"

- import_tasks: ready.yaml
