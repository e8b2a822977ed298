# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Checks whether the hosts can form a cluster.
    Changes nothing.
  tsplay_version: 0.10.0-dev
  listed: { Single steps and special clusters: 50 }
  options:
    cluster_skip_unreachable: { from: parts/options.yaml }
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- import_playbook: parts/<%= kube_distribution %>/check.yaml

- import_playbook: parts/shared/own-cas.yaml

- import_playbook: parts/shared/survey.yaml

- import_playbook: parts/shared/skip.yaml
  vars: { kube_skip_misses: these checks }

- import_playbook: parts/<%= kube_distribution %>/preflight.yaml
