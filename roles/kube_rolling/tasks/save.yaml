- name: Save the files for a rollback
  kube_checkpoint: "<%= { dir: kube_paths.config, ...kube_checkpoint } %>"
  changed_when: false
