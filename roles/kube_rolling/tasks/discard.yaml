- name: Delete the saved files
  kube_checkpoint: { dir: <%= kube_paths.config %>, part: <%= kube_checkpoint.part %>, state: absent }
  changed_when: false
