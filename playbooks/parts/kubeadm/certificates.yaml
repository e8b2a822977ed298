# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Shows or replaces the certificates.
  tsplay_version: 0.10.0-dev

- name: Check the options
  hosts: <%= kubeadm_hosts %>
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - name: Refuse to replace CAs and keys
      assert:
        code: unsupported
        that: (vars.ca_dir ?? null) === null && !toBool(vars.service_account_key ?? false)
        fail_msg: only k3s supports <%= tsplayOption('ca_dir', 'DIR') %> and <%= tsplayOption('service_account_key') %>. Nothing was changed
        remedies: ['To create a new cluster with your own CAs, set cluster_ca_dir']
        quiet: true
      run_once: true

- name: Read or renew the certificates of the etcd hosts
  hosts: <%= kubeadm_etcd_users %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_etcd, tasks_from: certificates }

- name: Read the certificates
  hosts: <%= kubeadm_hosts %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: certificates }

    - include_role: { name: kubeadm_node, tasks_from: certificates/table }
      when: "!toBool(vars.rotate ?? false)"

    - include_role: { name: kubeadm_node, tasks_from: certificates/plan }
      when: toBool(vars.rotate ?? false)

- name: Replace the expired certificates of kubelets
  vars: { kube_phase: kubeadm-kubelet-certificates }
  hosts: <%= kube_phase_hosts %>
  become: true
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: certificates/kubelet }

- name: Renew the certificates
  vars: { kube_phase: kubeadm-certificates }
  hosts: <%= kube_phase_hosts %>
  serial: <%= kube_phase_batches %>
  become: true
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_node, tasks_from: certificates/renew }
