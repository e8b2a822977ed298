# Runs while k3s is stopped. Pods get their addresses by this file, and start before flannel has written it again.
- name: Delete flannel's record of the subnet
  file: { path: /run/flannel/subnet.env, state: absent }
  when: k3s_has_flannel
