# A rollback needs the old release, a snapshot from that time, and the token that decrypts the snapshot.
- name: Save the data before an upgrade
  when: kube_phase === 'k3s-snapshot' || (kube_phase === null && k3s_upgrade_saves && inventory_hostname === k3s_server_releases[0].name)
  block:
    - name: Check that a snapshot can be taken
      assert:
        code: no-snapshot
        that: k3s_snapshot_host !== null
        fail_msg: an upgrade begins with a snapshot, but no server of this run is a running etcd member. No node was upgraded
        remedies:
          - To upgrade without a way back, add <%= tsplayOption('k3s_upgrade_snapshot', false) %>
          - { text: "Otherwise add such a server to --limit, or start the servers", command: start }
        quiet: true

    - name: Save the data and its token
      delegate_to: <%= k3s_snapshot_host %>
      block:
        - name: Take a snapshot before the upgrade
          vars: { tsplay_changes: [save a snapshot of etcd] }
          k3s_command: { argv: [etcd-snapshot, save, --name, <%= k3s_snapshot_name %>], installation: "<%= hostvars[k3s_snapshot_host].k3s_installation %>" }
          when: k3s_has_etcd

        - name: Create the backup directory
          file: { path: <%= dirname(k3s_saved_token) %>, state: directory, mode: '0700' }

        - name: Save the token that decrypts the snapshot
          copy: { src: <%= k3s_snapshot_host_dir %>/token, remote_src: true, dest: <%= k3s_saved_token %>, mode: '0600' }
          no_log: true

        - import_tasks: fetch.yaml
          when: k3s_upgrade_fetch !== null && !ansible_check_mode
