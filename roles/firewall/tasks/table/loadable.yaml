- name: Check that the host can load the table
  inspect: { script: 'printf "%s" "$1" | /usr/sbin/nft -c -f - >/dev/null 2>&1 && echo yes; exit 0', argv: [<%= vars.firewall_table.table %>] }
  when: firewall_required.length === 0 && !(ansible_check_mode && vars.firewall_package.changed)
  register: firewall_loadable
