# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Resets the hosts of one round.
  tsplay_version: 0.10.0-dev
  pass: wipe

- import_playbook: nodes.yaml
