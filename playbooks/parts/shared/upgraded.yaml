# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Ends an upgrade.
  tsplay_version: 0.10.0-dev

- name: Uncordon nodes left cordoned by an interrupted upgrade
  hosts: <%= kube_hosts %>
  become: true
  gather_facts: false
  roles: [kube_cluster]
  tasks:
    - include_role: { name: kube_node }
      vars: { kube_wanted_labels: {}, cluster_node_taints: null, kube_origin: null }
      when: kube_distribution === 'k3s'

    - include_role: { name: kube_addons, tasks_from: traefik/result }
      vars: { kube_traefik_applies: false }
      when: [kube_distribution === 'k3s', "inventory_hostname === ansible_play_hosts[0] && !ansible_check_mode"]

    - meta: end_host
      when: [kube_distribution === 'kubeadm', "!vars.kubeadm_is_joined"]

    - include_role: { name: kube_node }
      when: kube_distribution === 'kubeadm'

- name: Compare the version with the inventory
  hosts: <%= kube_hosts %>
  gather_facts: false
  roles: [kube_cluster]
  tasks:
    - name: Find the line with the version
      kube_version_advice: { setting: <%= kube_distribution %>_version }
      register: kube_version_line

    - name: Say what to set in the inventory
      set_summary: { title: Next, lines: <%= kube_version_lines %> }
      vars: { kube_version_lines: "<%= unique(ansible_play_hosts.map(host => hostvars[host].kube_version_line.advice)).flat() %>" }
      when: kube_version_lines.length > 0
