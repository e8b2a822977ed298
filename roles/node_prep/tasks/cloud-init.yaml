- name: Check whether cloud-init is still running
  inspect: { script: 'cd /run/cloud-init 2>/dev/null && [ -e status.json ] && [ ! -e result.json ] && echo running; exit 0' }
  register: node_prep_cloud_init

# cloud-init may still be updating packages. Continue after the timeout, because cloud-init may have started this run.
- name: Wait for cloud-init
  wait_for: { path: /run/cloud-init/result.json, timeout: <%= node_prep_cloud_init_timeout %> }
  failed_when: false
  when: node_prep_cloud_init.stdout === 'running' && !ansible_check_mode
