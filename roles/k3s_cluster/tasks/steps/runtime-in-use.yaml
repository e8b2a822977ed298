- name: Read the runtime of the running k3s
  inspect:
    src: runtime-in-use.sh
    argv:
      - <%= k3s_config_dir %>
      - <%= k3s_data_dir %>
      - "<%= facts.init === 'openrc' ? '/etc/init.d/' + k3s_unit : systemd_dir + '/' + k3s_unit + '.service' %>"
  when: facts.k3s.service === 'active'
  register: cgroup_look
