- name: Read the nftables rules
  nftables: { state: info, table: <%= firewall_nft_table %>, dest: <%= firewall_nft_file %> }
  register: firewall_nft_now

- name: Plan the nftables rules
  kube_firewall_plan:
    cluster: <%= firewall_cluster %>
    comment: <%= firewall_comment %>
    ssh_port: <%= firewall_ssh.needed[0] %>
    ssh_ports: <%= firewall_ssh.ports %>
    nftables: <%= firewall_nft_now.rules %>
  register: firewall_plan

- name: Restrict the cluster ports to the nodes
  nftables:
    table: <%= firewall_nft_table %>
    dest: <%= firewall_nft_file %>
    comment: <%= item.comment %>
    rule: <%= item.rule %>
  # The first rule also checks that the kernel has loaded the file.
  loop: <%= kubeMissingRules({ firewall_plan, firewall_nft_now }) %>
  loop_control: { label: <%= item.comment %> }
  register: firewall_nft

- name: Remove outdated rules
  nftables:
    table: <%= firewall_nft_table %>
    dest: <%= firewall_nft_file %>
    comment: <%= item %>
    state: absent
  loop: <%= kubeOutdatedRules({ firewall_plan, firewall_nft }) %>

# The service loads the other tables, so it starts before they are read.
- include_tasks: enable.yaml
  when: firewall_to_enable === 'nftables'

- name: Find cluster traffic that other tables block
  script: nftables.sh look <%= firewall_open_arguments %>
  check_mode: false
  changed_when: false
  failed_when: firewall_blocked.rc !== 0 && !(ansible_check_mode && firewall_to_enable === 'nftables')
  register: firewall_blocked

- name: Allow cluster traffic in other tables
  vars: { tsplay_changes: [allow cluster traffic in the other tables of nftables] }
  script: nftables.sh set <%= firewall_open_arguments %>
  when: firewall_blocked.stdout.trim() !== ''
  register: firewall_opened

- include_tasks: nftables-service.yaml
  when: facts.init === 'systemd'
