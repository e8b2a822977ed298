- name: Check that the old release can run again
  k3s_rollback_check: { server: <%= kube_is_server %>, from: <%= k3s_release %>, to: <%= k3s_from_release %> }
  register: k3s_rollback

- name: Explain why the new release stays
  debug: { msg: <%= k3s_rollback.reason %> }
  when: "!k3s_rollback.possible"

- include_tasks: restore-release.yaml
  when: k3s_rollback.possible
