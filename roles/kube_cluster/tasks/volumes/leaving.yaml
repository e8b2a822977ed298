- import_tasks: ../volumes.yaml
  when: "!kube_discards.discardVolumes"

- name: Check that no volume is lost
  fail: { code: volume-loss, msg: "<%= kube_volume_loss %>. No node was removed" }
  vars: { kube_volume_loss: "<%= kubeVolumeLoss(kube_volume_list.volumes ?? [], kube_volumes_leaving, kube_discards) %>" }
  run_once: true
  when: kube_volume_loss !== null
