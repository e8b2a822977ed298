# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Joins the hosts of one round again.
  tsplay_version: 0.10.0-dev
  pass: join

- import_playbook: ../converge.yaml
  vars:
    kube_operation: { changes: joins, removes: named, reset: join, addons: false }
    kube_skip_except: <%= vars.kube_requested_names %>
