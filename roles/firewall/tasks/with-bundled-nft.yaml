# Loads the table that a new host could not load for lack of nft. The distribution has unpacked its programs, and does not run yet.
- import_tasks: copy-nft.yaml

- import_tasks: loadable.yaml

- import_tasks: load.yaml
  when: firewall_can_load
