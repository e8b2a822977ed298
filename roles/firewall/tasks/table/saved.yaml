- name: Read the table that restricts sources
  inspect: { script: '[ ! -e "$1" ] || cat "$1"', argv: [<%= firewall_table_file %>] }
  register: firewall_table_now
