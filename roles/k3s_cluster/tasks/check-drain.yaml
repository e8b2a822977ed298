- name: Check the drain options and the hooks
  k3s_drain_check: { k3s_drain: <%= k3s_drain %>, hooks: <%= k3s_hooks %> }
  when: Object.keys(k3s_drain).length + Object.keys(k3s_hooks).length > 0
