# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Shows or replaces the certificates.
  tsplay_version: 0.10.0-dev

- name: Certificates
  hosts: <%= k3s_hosts %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  roles: [k3s_certificates]
  tasks:
    - include_role: { name: k3s_certificates, tasks_from: table }
      when: "!k3s_rotates && !k3s_ca_requested"

    - include_role: { name: k3s_certificates, tasks_from: plan, apply: { any_errors_fatal: true } }
      when: k3s_rotates || k3s_ca_requested

- name: Save new CAs and keys in the datastore
  hosts: <%= k3s_server_hosts %>
  become: true
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_certificates, tasks_from: new-ca }
      when: k3s_ca_requested

    - name: Name the step
      set_fact: { tsplay_step: [ca-all, <%= inventory_hostname %>] }
      when: k3s_ca_requested

- name: Install the new CAs and keys on the first server
  vars: { kube_phase: ca-first }
  hosts: <%= kube_phase_hosts %>
  serial: <%= kube_phase_batches %>
  become: true
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_certificates, tasks_from: first-ca }

- name: Write the hash of the new CA on the other nodes
  vars: { kube_phase: ca }
  hosts: "<%= ansible_check_mode ? [] : kube_phase_hosts %>"
  become: true
  tasks:
    - import_role: { name: k3s_certificates, tasks_from: distribute-ca }

- name: Install the new CAs and keys on the other nodes
  vars: { kube_phase: ca }
  hosts: <%= kube_phase_hosts %>
  serial: <%= kube_phase_batches %>
  become: true
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_certificates, tasks_from: install-ca }

- name: Finish the installation of CAs and keys
  hosts: <%= k3s_server_hosts %>
  become: true
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_certificates, tasks_from: finish-ca }
      when: k3s_ca_requested && kube_no_host_failed

- name: Rotate the certificates
  vars: { kube_phase: k3s-certificates }
  hosts: <%= kube_phase_hosts %>
  serial: <%= kube_phase_batches %>
  become: true
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_certificates, tasks_from: rotate }

- name: Finish the rotation
  vars: { kube_phase: k3s-certificates }
  hosts: <%= kube_phase_hosts %>
  become: true
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_certificates, tasks_from: finished }
