# yaml-language-server: $schema=../.schemas/playbook.schema.json
# kube_operation is the request of the command: see Operation in roles/kube_plan/interface.ts. A run loads only the phases that it needs.
- part: The phases of apply, cluster, upgrade, addons, scale, replace and remove-node.
  tsplay_version: 0.10.0-dev
  possible_values:
    kube_operation: <%= [kube_operation] %>

- name: Translate an inventory of kubespray
  import_playbook: shared/kubespray.yaml

- name: Check the inventory
  import_playbook: <%= kube_distribution %>/check.yaml
  when: "['all', 'version'].includes(kube_operation.changes)"

- name: Check the pool, or the names of the nodes
  import_playbook: shared/request.yaml
  when: "['surplus', 'old', 'named'].includes(kube_operation.removes)"

- name: Check your own CAs
  import_playbook: shared/own-cas.yaml
  when: kube_operation.changes === 'all'

- name: Read the hosts and the API
  import_playbook: shared/survey.yaml
  vars:
    kube_configures: <%= kube_operation.changes === 'all' %>
    kube_refuses: "<%= ['none', 'departed'].includes(kube_operation.removes) ? 'all' : 'servers' %>"

- name: Leave out unreachable agents, with --skip-unreachable
  import_playbook: shared/skip.yaml

- name: Finish or undo the moves of volumes that were interrupted
  import_playbook: shared/moves.yaml

# chooseMembers in roles/lib/membership/members.ts decides.
- name: Choose the hosts that join and leave, and plan the first removals
  import_playbook: shared/members.yaml
  when: kube_operation.removes !== 'none'

- name: Check, plan and prepare the hosts that join, before any node leaves
  import_playbook: shared/joining.yaml
  when: kube_operation.changes === 'joins'

- name: Drain, remove and wipe the nodes that leave first
  import_playbook: shared/remove.yaml
  vars: { kube_after_joins: false }
  when: kube_operation.removes !== 'none'

- name: Warn of certificates that expire soon
  import_playbook: shared/expiry.yaml
  when: kube_operation.changes === 'all'

- name: Check and prepare all hosts, with their runtime, cgroup driver, firewall and version
  import_playbook: <%= kube_distribution %>/prepare.yaml
  vars: { kubeadm_mode: "<%= kube_operation.changes === 'all' ? 'cluster' : 'upgrade' %>" }
  when: "['all', 'version'].includes(kube_operation.changes)"

- name: Set up the virtual address of the API
  import_playbook: shared/api-vip.yaml
  when: kube_operation.changes === 'all'

- name: Create, join, restart and upgrade the nodes
  import_playbook: <%= kube_distribution %>/nodes.yaml
  when: kube_operation.changes !== 'none'

- name: Apply labels and add-ons, and check the nodes
  import_playbook: <%= kube_distribution %>/addons.yaml
  when: kube_operation.addons

- name: Schedule the backups of kubeadm
  import_playbook: kubeadm/schedule.yaml
  when: [kube_distribution === 'kubeadm', "['all', 'joins'].includes(kube_operation.changes)"]

- name: Label and check the nodes that have joined
  import_playbook: shared/joined.yaml
  when: kube_operation.changes === 'joins'

# After the check of the pod network, a node can start a sandbox, so one attempt is enough.
- name: Start the packaged pods of the nodes that have joined
  import_playbook: k3s/first-pods.yaml
  when: [kube_distribution === 'k3s', "['all', 'joins'].includes(kube_operation.changes)"]

- name: Uncordon the upgraded nodes, and say what to set in the inventory
  import_playbook: shared/upgraded.yaml
  when: kube_operation.changes === 'version'

# Working nodes leave last, so that their pods can move to those that have joined.
- name: Drain, remove and wipe the nodes that leave last
  import_playbook: shared/remove-last.yaml
  vars: { kube_after_joins: true }
  when: "['departed', 'old', 'surplus'].includes(kube_operation.removes)"

- name: Scale CoreDNS
  import_playbook: shared/dns.yaml
  when: kube_operation.changes !== 'version'

- name: Complete the plan, and show the result
  import_playbook: shared/result.yaml
  when: kube_operation.removes === 'departed' || (kube_operation.removes === 'none' && kube_operation.changes === 'none')

- name: Show the workloads that are not back after a repair
  import_playbook: shared/workloads.yaml
  when: "['departed', 'named'].includes(kube_operation.removes)"

# A node that joins again may take back the pods that have no other.
- name: Fail for the workloads that a drain has left unavailable
  import_playbook: shared/applications.yaml
  when: "!(kube_operation.reset === 'wipe' && toBool(vars.cluster_reset_rejoin ?? false)) && (kube_operation.changes !== 'none' || kube_operation.removes !== 'none')"

- name: Fail for the charts that are not installed
  import_playbook: shared/failures.yaml
  when: kube_operation.changes === 'all'
