# Without the setting, encrypted Secrets are unreadable. With it, each server of an unencrypted cluster creates a key of its own.
- name: Find out whether the restored Secrets are encrypted
  inspect: { src: encryption.sh, argv: [<%= k3s_data_dir %>, <%= k3s_restore_kind %>] }
  timeout: <%= k3s_reset_timeout %>
  when: k3s_is_restore_server && from === null && !ansible_check_mode
  register: k3s_restored_encryption

- name: Follow the encryption of the restored data
  when: k3s_restore_encrypts !== null && k3s_restore_encrypts !== (facts.k3s.settings['secrets-encryption'] === true)
  block:
    # k3s takes them from the datastore, if that has any.
    - name: Delete the keys that do not belong to the restored data
      file: { path: '<%= k3s_data_dir %>/server/cred/encryption-<%= item %>.json', state: absent }
      loop: [config, state]

    - name: Change secrets-encryption where it is set
      replace: { path: '<%= item[0] %>', regexp: '<%= item[1] %>', replace: '<%= item[2] %>' }
      loop: <%= k3sEncryptionEdits(facts.k3s.sources, k3s_restore_encrypts) %>
      loop_control: { label: '<%= item[0] %>' }
      diff: false

    - name: Add secrets-encryption
      lineinfile: { path: <%= facts.k3s.config_file %>, line: 'secrets-encryption: true', create: true, mode: '0600' }
      diff: false
      when: facts.k3s.settings['secrets-encryption'] === undefined

    - name: Reload the unit
      systemd: { daemon_reload: true }
      when: facts.init === 'systemd'
