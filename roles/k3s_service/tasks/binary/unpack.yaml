# On its first run, k3s spends seconds unpacking its programs. That also switches the CNI plugins, so a running node waits for its turn.
# Failures are ignored: the service waits for this or unpacks again, and reports the error then.
# With SELinux, only the service unpacks: it labels k3s first, and the labels of the unpacked programs depend on that.
- name: Unpack k3s in the background
  command:
    argv: [systemd-run, --no-block, --quiet, --collect, '--setenv=K3S_DATA_DIR=<%= k3s_data_dir %>', <%= k3s_release_path %>, kubectl, version, --client]
  changed_when: false
  failed_when: false
  when: "!k3s_has_selinux && !ansible_check_mode"
