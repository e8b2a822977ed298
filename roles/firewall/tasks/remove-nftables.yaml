- name: Check for nftables files of this role
  stat: { path: <%= item %> }
  loop: [<%= firewall_open_file %>, <%= firewall_nft_file %>]
  loop_control: { label: "<%= item === firewall_open_file ? 'open ports' : 'cluster ports' %>" }
  register: firewall_files

- name: Remove the rules from other tables
  vars: { tsplay_changes: ["remove tsplay's rules from the other tables of nftables"] }
  script: nftables.sh remove <%= firewall_open_arguments %>
  when: firewall_files.results[0].stat.exists

- name: Delete the drop-in of the service nftables
  file: { path: <%= item %>, state: absent }
  loop: ['<%= firewall_drop_in_dir %>/zz-tsplay-k3s.conf', <%= firewall_keep_script %>]
  register: firewall_drop_in

- name: Unload the drop-in
  systemd: { daemon_reload: true }
  when: firewall_drop_in.changed

- name: Remove the table of this role
  vars: { tsplay_changes: ["remove tsplay's table of nftables"] }
  shell: |
    printf 'table inet %s\ndelete table inet %s\n' <%= quote(firewall_nft_table) %> <%= quote(firewall_nft_table) %> | nft -f - && rm -f <%= quote(firewall_nft_file) %>
  when: firewall_files.results[1].stat.exists
