# Sets k3s_due to what the node needs. Changes nothing.
- include_role: { name: kube_cluster, tasks_from: survey/api }
  when: kube_cluster_info === null

- include_role: { name: k3s_cluster, tasks_from: node-network }
  when: "!k3s_keeps_files && vars.k3s_node_network === undefined"

- name: Compare the files with the inventory
  k3s_file_state: { src: <%= item.src %>, dest: <%= item.dest %>, mode: <%= item.mode %>, owner: root, group: root }
  loop: "<%= [{ src: 'config.yaml.ejs', dest: k3s_config_dir + '/config.yaml', mode: '0600', read: true }, ...k3s_service_files] %>"
  no_log: true
  when: facts.k3s.role !== null && !k3s_keeps_files
  register: k3s_compared

- import_tasks: state.yaml

- name: Decide what the node needs
  set_fact:
    k3s_due: <%= k3sDue(k3s_found, k3s_wanted) %>
    k3s_controllers: "<%= kube_is_server ? k3sControllers(k3s_found, k3s_wanted, k3sDue(k3s_found, k3s_wanted), k3s_dropped_files) : [] %>"
