- name: Check that the kubeconfig can be printed
  fail: { code: wrong-option, msg: only tsplay kubeconfig --print writes the kubeconfig to standard output }
  when: "!vars.tsplay_result"

- name: Print the kubeconfig
  set_summary: { title: Result, lines: [<%= toYaml(k3s_kubeconfig_new.kubeconfig).trimEnd() %>], secret: true }
  no_log: true
