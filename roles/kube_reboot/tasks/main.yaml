- include_tasks: compare.yaml
  when: kube_phase === null

- include_role: { name: kube_rolling }
  vars:
    kube_change: <%= kube_reboot_change %>
    kube_apply: { role: kube_reboot, tasks: apply }
    kube_since: <%= Number(vars.kube_boot_time.stdout) %>
  when: kube_reboot_change !== null && !kube_reboots_member

- include_tasks: apply.yaml
  when: kube_reboot_change !== null && kube_reboots_member

- include_role: { name: kube_reboot, tasks_from: patch/finish }
  when: kube_updates?.due === true
