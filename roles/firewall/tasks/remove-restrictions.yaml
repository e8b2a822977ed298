- name: Look for the table that restricts sources
  stat: { path: <%= firewall_table_unit %> }
  register: firewall_table_found

- name: Stop restricting sources
  vars: { tsplay_changes: [remove the restrictions of sources] }
  shell: |
    set -e
    systemctl disable --now tsplay-web
    printf 'table inet tsplay-web\ndelete table inet tsplay-web\n' | /usr/sbin/nft -f -
    rm -f <%= quote(firewall_table_file) %> <%= quote(firewall_table_unit) %>
    systemctl daemon-reload
  when: firewall_table_found.stat.exists

- name: End the trial of an interrupted run
  vars: { tsplay_changes: [end the unconfirmed restriction of the API] }
  script: api-trial.sh end <%= firewall_table_file %>
  when: "!firewall_table_found.stat.exists && kubeHasTable(facts.firewall)"
