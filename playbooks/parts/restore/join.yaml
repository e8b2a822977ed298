# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Joins the empty agents to the restored cluster, so that they can take volumes.
  tsplay_version: 0.10.0-dev
  pass: join

- import_playbook: ../converge.yaml
  vars:
    kube_operation: { changes: joins, removes: named, reset: restore, addons: false }
    kube_skip_except: <%= vars.kube_requested_names %>
