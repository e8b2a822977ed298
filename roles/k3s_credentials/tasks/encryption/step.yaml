# Runs on a single server. A step is complete once all servers have loaded its result.
- name: Record that encryption is being turned on
  copy: { content: '', dest: <%= k3s_encryption_file %>, mode: '0600' }
  when: enable

- name: Record that the key is being changed
  copy: { content: '', dest: <%= k3s_encryption_file %>-key, mode: '0600' }
  changed_when: false
  when: "!enable"

- import_tasks: status.yaml

# A client timeout is not a failure, because k3s continues the operation in the background.
- name: Change the encryption keys
  vars: { tsplay_changes: ["encryption of Secrets: k3s secrets-encrypt <%= k3s_encryption_step.command.join(' ') %>"] }
  k3s_command: { argv: "<%= ['secrets-encrypt', ...k3s_encryption_step.command] %>", installation: <%= k3s_installation %> }
  timeout: <%= 120 * cluster_timeout_factor %>
  # `enable` is not repeated, because k3s does not expect it on a config without a key.
  when: k3s_encryption_hashes_match && k3s_encryption_step.from.includes(k3s_encryption_stage) && !k3sEncryptionStepDone({ k3s_encryption_step, k3s_encryption_on, k3s_encryption })
  failed_when: k3s_encryption_command_result.failed && !/deadline exceeded|Client\.Timeout/.test(k3s_encryption_command_result.stderr ?? '')
  register: k3s_encryption_command_result

- name: Wait until all Secrets are re-encrypted
  k3s_command: { argv: [secrets-encrypt, status], installation: <%= k3s_installation %> }
  timeout: <%= 30 * cluster_timeout_factor %>
  changed_when: false
  register: k3s_encryption
  until: k3s_encryption.rc === 0 && !['reencrypt_request', 'reencrypt_active'].includes(k3s_encryption_stage)
  retries: <%= k3s_encryption_timeout %>
  delay: 1
  when: "!ansible_check_mode && !k3s_encryption_step.configure"
