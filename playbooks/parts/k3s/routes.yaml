# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: "No plays: the network plugin of k3s updates the routes."
