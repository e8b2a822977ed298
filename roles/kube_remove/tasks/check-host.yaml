# Runs on a host that is being removed. Also gathers the facts that the `wipe` step needs.
- include_role: { name: kube_cluster, tasks_from: ownership/ensure }
  when: vars.kube_owner?.reason !== null

- name: Check that the host can be reached
  setup: { gather_timeout: <%= cluster_facts_timeout %> }
  ignore_unreachable: true
  register: kube_leaving_facts

- include_role: { name: kube_remove, tasks_from: reset/identified }
  when: kube_leaving_facts.unreachable !== true

- name: Check that the installation belongs to the node
  fail:
    code: foreign
    msg: <%= kube_owner.reason %>. Nothing was changed
    remedies:
      - Remove it from the inventory, and name the node
  when: kube_owner.reason !== null

# A cluster shows a node as Ready for almost a minute after its host has gone down.
- name: Wait until the node is NotReady
  k8s_wait: { node: <%= kube_leaving_node.name %>, ready: false, kubectl: <%= kube_kubectl %>, timeout: <%= cluster_not_ready_timeout %> }
  delegate_to: <%= kube_removal.api_host %>
  failed_when: false
  when: kube_leaving_facts.unreachable === true && kube_leaving_node.ready && kube_leaving_node.member === null && !cluster_remove_force
  register: kube_leaving_down

- name: Check that the service can be stopped
  assert:
    code: unstoppable-node
    that: "!kubeIsUnstoppable(kube_leaving_node, vars.kube_leaving_facts, vars.kube_leaving_down) || cluster_remove_force"
    fail_msg: "<%= inventory_hostname %> cannot be reached, but its node was Ready when last seen: <%= kube_distribution %> would keep running there and join again. Nothing was changed"
    remedies:
      - Make the host reachable, or add <%= tsplayOption('force') %> and stop <%= kube_distribution %> yourself
