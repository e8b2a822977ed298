- name: Renew the certificates of etcd
  when: toBool(vars.rotate ?? false)
  block:
    - include_tasks: plan.yaml
      vars: { kubeadm_etcd_mode: renew }

    - include_tasks: sign.yaml
      when: kubeadm_etcd_plan.certified.length > 0

- import_tasks: look.yaml
  when: kubeadm_is_etcd_host

- name: Keep the certificates for the table
  set_fact: { kubeadm_certificate_files: <%= kubeadm_etcd_look %> }
  when: kubeadm_is_etcd_host
