# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Drains, removes and wipes the nodes and pools in `node`.
  tsplay_version: 0.10.0-dev

- import_playbook: ../converge.yaml
  vars:
    kube_operation: { changes: none, removes: named, reset: wipe, addons: false }
    cluster_remove_force: <%= toBool(vars.force ?? false) %>
    kube_skip_except: <%= vars.kube_requested_names %>
