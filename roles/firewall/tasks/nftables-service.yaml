# The usual configuration begins with `flush ruleset`, and the service also runs that when it stops.
- name: Read the service nftables
  inspect: { script: systemctl cat nftables 2>/dev/null; exit 0 }
  register: firewall_nft_unit

- name: Install the script that keeps the rules of the cluster
  copy: { src: keep.sh, dest: <%= firewall_keep_script %>, mode: '0644' }

- name: Create the directory of the drop-in
  file: { path: <%= firewall_drop_in_dir %>, state: directory }

- name: Keep the rules of the cluster when nftables reloads
  copy: <%= kubeNftablesDropIn(firewall_nft_unit.stdout, firewall_keep_script, firewall_programs) %>
  register: firewall_drop_in

- name: Load the drop-in
  systemd: { daemon_reload: true }
  when: firewall_drop_in.changed
