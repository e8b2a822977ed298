# k3s unpacks its programs when it first runs, which takes seconds. The other nodes do that while the first server starts.
# A failure is ignored: the service then unpacks them, and reports the cause.
- name: Unpack k3s on the first server
  command: { argv: "<%= ['systemd-run', '--wait', ...k3s_unpack_arguments] %>" }
  timeout: 300
  changed_when: false
  failed_when: false
  when: k3s_is_first_server

- name: Begin to unpack k3s
  command: { argv: "<%= ['systemd-run', '--no-block', ...k3s_unpack_arguments] %>" }
  changed_when: false
  failed_when: false
  when: "!k3s_is_first_server"
