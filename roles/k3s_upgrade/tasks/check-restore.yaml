- name: Refuse to upgrade during a restore
  assert:
    that: facts.k3s.restoring !== true
    fail_msg: >-
      a restore is unfinished on <%= inventory_hostname %>: run the same restore.yaml command again before you change the release. If you
      have repaired the cluster in another way, delete <%= k3s_config_dir %>/.tsplay-restore
    quiet: true
