- name: Read the configuration of a server
  slurp: { src: <%= item %> }
  loop:
    - /etc/rancher/k3s/config.yaml
    - <%= systemd_dir %>/k3s.service
    - /etc/init.d/k3s
  when: item !== '/etc/init.d/k3s' || hostvars[k3s_settings_host].facts.init === 'openrc'
  delegate_to: <%= k3s_settings_host %>
  run_once: true
  no_log: true
  check_mode: false
  failed_when: false
  register: k3s_settings_files

# The file holds the keys: only its kind leaves the host. `identity` in front means that Secrets are not encrypted.
# `new`: k3s has not created a cluster here.
- name: Check whether Secrets are encrypted
  inspect:
    script: |
      server=<%= quote(k3s_server_data_dir) %>/server
      file=$server/cred/encryption-config.json
      if [ ! -e "$server/token" ]; then echo new
      elif [ ! -s "$file" ]; then echo none
      elif tr -d ' \n' <"$file" | grep -q '"providers":\[{"identity"'; then echo off
      else echo on; fi
  delegate_to: <%= k3s_settings_host %>
  run_once: true
  failed_when: false
  register: k3s_encryption_state
