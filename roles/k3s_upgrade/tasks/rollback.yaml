- name: Check whether a rollback is possible
  k3s_rollback_check: { server: <%= kube_is_server %>, from: <%= k3s_release %>, to: <%= k3s_from_release %> }
  register: k3s_rollback

- name: Report why a rollback is not possible
  debug: { msg: <%= k3s_rollback.reason %> }
  when: "!k3s_rollback.possible"

- include_tasks: restore-release.yaml
  when: k3s_rollback.possible
