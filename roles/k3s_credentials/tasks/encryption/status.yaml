# After `enable` on a cluster created without encryption, the encryption config has no key. k3s cannot report a status until the
# server restarts with secrets-encryption, so that error is expected.
- name: Check whether encryption is prepared
  shell: |
    grep -qs '"providers":\[{"identity":{}}\]' <%= quote(k3s_server_data_dir) %>/server/cred/encryption-config.json &&
      ! grep -qsE '^"?secrets-encryption"?: *"?true' <%= quote(k3s_config_dir) %>/config.yaml
  check_mode: false
  changed_when: false
  failed_when: false
  when: inventory_hostname === k3s_encryption_primary
  register: k3s_encryption_config

# Retry, because the status is unavailable for a few seconds after k3s starts.
- name: Read the encryption status
  k3s_command: { argv: [secrets-encrypt, status], installation: <%= k3s_installation %> }
  timeout: <%= 30 * cluster_timeout_factor %>
  check_mode: false
  changed_when: false
  failed_when: k3s_encryption.rc !== 0 && !k3s_encryption_prepared
  until: "!k3s_encryption.failed"
  retries: <%= cluster_api_timeout %>
  delay: 1
  when: inventory_hostname === k3s_encryption_primary
  register: k3s_encryption
