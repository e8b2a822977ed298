- include_role: { name: kube_reboot, tasks_from: patch/install }
  when: kube_updates?.due === true

- name: Reboot the node
  when: kube_reboot_change.action !== 'wait' && (kube_updates === null || vars.kube_patch_reboot.stdout !== '')
  block:
    - include_role: { name: kube_cluster, tasks_from: steps/before-reboot }
      when: "!kube_reboots_member"

    - name: Reboot the host
      vars: { tsplay_topic: step }
      reboot:
        reboot_timeout: <%= cluster_reboot_timeout %>
        test_command: "<%= kube_reboots_member ? omit : facts.init === 'openrc' ? 'rc-service ' + kube_unit + ' status' : 'systemctl is-active --quiet ' + kube_unit %>"

    - name: Note that the containers have ended
      set_fact: { kube_has_rebooted: true }

    - name: Record that the host was rebooted
      shell: umask 077; mkdir -p "${file%/*}" && cat /proc/sys/kernel/random/boot_id >"$file"
      environment: { file: <%= kube_reboot_file %> }
      changed_when: false

- include_role: { name: kube_cluster, tasks_from: steps/after-reboot }
  when: "!kube_reboots_member"

- name: Read the boot time
  inspect: { script: 'echo "$(($(date +%s) - $(cut -d . -f 1 /proc/uptime)))"' }
  register: kube_boot_time
