- name: Check that tsplay has configured the node
  assert:
    code: not-adopted
    that: "!facts.kubeadm.foreign"
    fail_msg: tsplay has not configured this node. Nothing was changed
    remedies:
      - { text: "Adopt it first, while an API server is reachable", command: cluster }
    quiet: true
  any_errors_fatal: true
