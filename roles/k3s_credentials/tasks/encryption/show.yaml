- import_tasks: status.yaml

- name: Remove the marker for enabling encryption
  file: { path: <%= k3s_encryption_file %>, state: absent }
  when: inventory_hostname === k3s_encryption_primary && enable && k3s_encryption_on && k3s_encryption_hashes_match

- name: Show the encryption status
  debug: { msg: "<%= k3s_encryption.stdout_lines.filter(line => line.trim() !== '') %>" }
  when: inventory_hostname === k3s_encryption_primary && (!vars.tsplay_result || enable || rotate)

- name: Set the result of the command
  set_summary:
    title: Result
    lines: "<%= hostvars[k3s_encryption_primary].k3s_encryption.stdout_lines.filter(line => line.trim() !== '') %>"
    data: { enabled: <%= k3s_encryption_on %> }
  when: vars.tsplay_result === true && !enable && !rotate

- name: Check that all servers have the same keys
  assert:
    code: rotation
    that: k3s_encryption_hashes_match
    fail_msg: the servers use different keys, because a run was interrupted
    remedies:
      - { text: "If it turned encryption on, finish that", command: secrets-encryption, options: { enable: true } }
      - { text: "If it changed the key, finish that", command: secrets-encryption, options: { rotate: true } }
    quiet: true
  when: inventory_hostname === k3s_encryption_primary

# Another server may have run the commands of an interrupted run.
- name: Record that the change of the key has ended
  file: { path: <%= k3s_encryption_file %>-key, state: absent }
  changed_when: false
  when: enable || rotate
