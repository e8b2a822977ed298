- name: Check whether an interrupted run already rotated the certificates
  stat: { path: <%= k3s_rotation_file %> }
  register: k3s_rotation_stat

- name: Generate new keys and certificates
  vars: { tsplay_topic: means }
  when: "!k3sHasRotated(k3s_rotation_stat)"
  block:
    # Without its certificates, the agent needs its token, which may have expired.
    - include_role: { name: k3s_agent, tasks_from: follow }
      when: "!kube_is_server && !ansible_check_mode"

    - include_role: { name: kube_rolling }
      vars:
        kube_change: { action: restart, stops: service, note: new certificates }
        kube_apply: { role: k3s_certificates, tasks: renew }
        kube_since: <%= k3s_started.began ?? null %>

    # Each rotation makes k3s copy the old files to a tls-TIME directory, which it never deletes. Earlier copies may be the user's.
    - name: Delete the old keys and certificates
      shell: |
        cd <%= quote(k3s_data_dir) %> || exit
        for copy in server/tls-[0-9]* agent/tls-[0-9]*; do
          if [ "${copy#*/tls-}" -ge <%= Math.floor(k3s_rotation_stat.stat.mtime ?? facts.time.epoch) %> ] 2>/dev/null; then rm -rf -- "$copy" || exit; fi
        done
      changed_when: false
      when: "!ansible_check_mode"

    - name: Write the rotation marker
      copy: { content: '', dest: <%= k3s_rotation_file %>, mode: '0600' }
      diff: false

- include_role: { name: k3s_server, tasks_from: kubeconfigs }
  when: kube_is_server
