# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Creates the new cluster.
  tsplay_version: 0.10.0-dev
  pass: create
  configures: true

- import_playbook: ../converge.yaml
  vars:
    kube_operation: { changes: all, removes: none, addons: true }
