# Loads the table that a new host could not load for lack of nft. The distribution has unpacked its programs, and does not run yet.
- import_tasks: table/copy-nft.yaml

- import_tasks: table/loadable.yaml

- import_tasks: table/load.yaml
  when: firewall_can_load
