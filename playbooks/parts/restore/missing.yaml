# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Finds the volumes of the restored cluster, and brings back those that are missing.
  tsplay_version: 0.10.0-dev
  pass: volumes

- import_playbook: volumes.yaml
