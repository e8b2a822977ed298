- name: Look for the rules of the ingress
  stat: { path: <%= firewall_web_unit %> }
  register: firewall_web_found

- name: Stop restricting the ingress
  shell: |
    set -e
    systemctl disable --now tsplay-web
    printf 'table inet tsplay-web\ndelete table inet tsplay-web\n' | /usr/sbin/nft -f -
    rm -f <%= quote(firewall_web_file) %> <%= quote(firewall_web_unit) %>
    systemctl daemon-reload
  when: firewall_web_found.stat.exists
