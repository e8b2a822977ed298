- name: Read the nodes of the cluster
  inspect: { script: exec <%= quote(k3s_binary_path) %> kubectl get nodes -o json --request-timeout=10s }
  delegate_to: <%= k3s_api_host %>
  run_once: true
  failed_when: false
  register: kube_node_list

- name: Read the tokens and the configuration of a running server
  slurp: { src: <%= item %> }
  loop:
    - <%= k3s_server_data_dir %>/server/token
    - <%= k3s_server_data_dir %>/server/agent-token
    - /etc/rancher/k3s/config.yaml
    - <%= systemd_dir %>/k3s.service
    - /etc/init.d/k3s
  when: item !== '/etc/init.d/k3s' || hostvars[k3s_api_host].facts.init === 'openrc'
  delegate_to: <%= k3s_api_host %>
  run_once: true
  no_log: true
  check_mode: false
  failed_when: false
  register: k3s_tokens

# The file holds the keys: only its kind leaves the host. `identity` in front means that Secrets are not encrypted.
- name: Check whether Secrets are encrypted
  inspect:
    script: |
      file=<%= quote(k3s_server_data_dir) %>/server/cred/encryption-config.json
      if [ ! -s "$file" ]; then echo none
      elif tr -d ' \n' <"$file" | grep -q '"providers":\[{"identity"'; then echo off
      else echo on; fi
  delegate_to: <%= k3s_api_host %>
  run_once: true
  failed_when: false
  register: k3s_encryption_state
