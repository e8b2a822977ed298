# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Downloads the binaries and images into airgap_dir.
    It contacts no host, verifies the checksums, and keeps finished files. With kubeadm, it lists the images to mirror.
  tsplay_version: 0.10.0-dev
  listed: { Single steps and special clusters: 51 }
  examples:
    - tsplay download v1.37.4 --architectures amd64,arm64
  options:
    architectures: { type: list, choices: [amd64, arm64, arm, ppc64le, s390x], description: 'the architectures of the hosts, such as amd64,arm64 (amd64)' }
    k3s_version: { from: parts/options.yaml }
    kubeadm_version: { from: parts/options.yaml }
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- name: Download the release
  hosts: <%= kube_servers.slice(0, 1) %>
  gather_facts: false
  vars: { ansible_become: false, kube_architectures: "<%= kubeArchitectures(vars.architectures ?? 'amd64') %>" }
  roles: [kube_cluster]
  tasks:
    - name: Check that a directory is set
      assert:
        code: wrong-setting
        that: (vars.airgap_dir ?? null) !== null
        fail_msg: airgap_dir is not set
        remedies:
          - { text: Set it in the inventory to the directory for the files, lines: ["airgap_dir: airgap"] }
        quiet: true

    - name: Check that a release is set
      assert:
        code: wrong-setting
        that: kube_requested_release !== null || (kube_distribution === 'k3s' && vars.k3s_channel !== null)
        fail_msg: <%= kube_distribution %>_version is not set
        remedies:
          - Set it in the inventory to the version to download
        quiet: true

    - import_role: { name: k3s_service, tasks_from: binary/airgap }
      when: kube_distribution === 'k3s'

    - include_role: { name: kubeadm_node, tasks_from: install/airgap }
      when: kube_distribution === 'kubeadm'

    - include_role: { name: kubeadm_node, tasks_from: addons/airgap }
      when: kube_distribution === 'kubeadm'

    - include_role: { name: kubeadm_etcd, tasks_from: airgap }
      when:
        - kube_distribution === 'kubeadm'
        - kube_etcd_hosts.length > 0
