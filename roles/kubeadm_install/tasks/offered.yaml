- name: Check that airgap_dir has the release
  assert:
    that: kubeadmHasAirgapRelease({ kubeadm_airgap_dir })
    fail_msg: "airgap_dir has no directory <%= kubeadm_airgap_dir ?? '' %>: run download.yaml, or change kubeadm_version"
    quiet: true
  run_once: true
