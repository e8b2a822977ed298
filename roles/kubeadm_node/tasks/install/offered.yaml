- name: Check that airgap_dir has the release
  assert:
    code: release-files
    that: kubeadmHasAirgapRelease({ kubeadm_airgap_dir })
    fail_msg: airgap_dir has no directory <%= kubeadm_airgap_dir ?? '' %>
    setting: kubeadm_version
    remedies:
      - { text: "Change kubeadm_version, or download it", command: download }
    quiet: true
  run_once: true
