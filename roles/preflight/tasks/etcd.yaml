# Checks a host of a separate etcd. Its clock is compared with those of the play's other hosts.
- name: Check the ports and the disk space of etcd
  script: probe.sh /var/lib/etcd <%= preflight_connect_timeout %> '2379/tcp 2380/tcp' '' '' '' ''
  changed_when: false
  check_mode: false
  when: "!preflight_has_member"
  register: preflight_etcd_probe

- name: Check that this host can run etcd
  kube_refuse:
    problems: >-
      <%= kubeEtcdHostProblems({
        preflight_etcd_probe, preflight_disk_mb, preflight_clock_skew_ms, preflight_skip, inventory_hostname, ansible_play_hosts, hostvars
      }) %>
