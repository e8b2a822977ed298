- name: Check whether the host must reboot
  script: reboot-reason.sh
  check_mode: false
  changed_when: false
  register: kube_patch_reboot
