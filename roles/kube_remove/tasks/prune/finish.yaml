- import_tasks: record.yaml
  vars: { kube_leaving_state: absent }
  when: kube_no_host_failed
