- name: Read the CA of etcd
  inspect: { script: cat /etc/tsplay-etcd/pki/ca.crt /etc/tsplay-etcd/pki/ca.key }
  delegate_to: <%= kubeadm_etcd_plan.keyHost ?? inventory_hostname %>
  run_once: true
  no_log: true
  when: kubeadm_etcd_plan.keyHost !== null && !kube_has_own_cas
  register: kubeadm_etcd_ca

- name: Sign the certificates of etcd
  kubeadm_etcd_sign:
    hosts: <%= kubeadm_etcd_plan.certified %>
    addresses: <%= kubeadm_etcd_addresses %>
    source: <%= kubeadm_etcd_source %>
    stored: <%= kubeadm_etcd_ca.stdout ?? '' %>
    with_key: <%= !kubeadm_has_external_ca %>
  run_once: true
  no_log: true
  register: kubeadm_etcd_signed

- name: Give the hosts their certificates
  when: kubeadm_etcd_plan.certified.includes(inventory_hostname)
  block:
    - name: Create the directory of the steps
      file: { path: /run/tsplay-kubeadm, state: directory, mode: '0700' }

    - name: Copy the certificates to the host
      copy: { content: '<%= kubeadm_etcd_signed.texts[inventory_hostname] %>', dest: /run/tsplay-kubeadm/signed, mode: '0600' }
      no_log: true

    - name: Install the certificates of etcd
      kubeadm_step: { src: certificates.sh, installation: <%= kubeadm_etcd_installation %> }
