- name: adds a rule to the managed table
  needs: systemd
  watch: nft list ruleset
  args:
    comment: case $(id) 'é
    rule: tcp dport 4444 drop
  expect: {}
  verify: nft list table inet tsplay | grep -q "tcp dport 4444 drop comment"
  cleanup: nft delete table inet tsplay; rm -f /etc/nftables.d/tsplay* /etc/nftables/tsplay*
