# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: "No plays: the network plugin of k3s updates the routes."
  tsplay_version: 0.9.0-dev
