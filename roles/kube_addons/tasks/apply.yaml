# The record gains new objects first and loses old ones last, so an interrupted run never loses track of an applied object.
- name: Record the objects to apply
  k8s_manifest: { definition: <%= k3s_addons_record_configmap %>, kubectl: <%= kube_kubectl %>, timeout: <%= cluster_addons_timeout %> }
  vars: { k3s_addons_lines: "<%= [...k3s_addons.requested, ...k3s_addons.dropped] %>" }
  delegate_to: <%= k3s_addons_speaker %>
  run_once: true
  when: k3s_addons_lines.length > 0

- name: Apply namespaces and CRDs
  k8s_manifest: { definition: <%= k3s_addons.batches.bases %>, kubectl: <%= kube_kubectl %>, timeout: <%= cluster_addons_timeout %> }
  when: k3s_addons.bases.length > 0
  delegate_to: <%= k3s_addons_speaker %>
  run_once: true

# Retry, because new CRDs, including those of k3s, take a moment to become available. Invalid objects are not retried.
- name: Apply objects
  k8s_manifest: { definition: <%= k3s_addons.batches.others %>, kubectl: <%= kube_kubectl %>, timeout: <%= cluster_addons_timeout %> }
  when: k3s_addons.others.length > 0
  delegate_to: <%= k3s_addons_speaker %>
  run_once: true
  register: k3s_addons_applied
  until: "!k3s_addons_applied.failed || k3s_addons_applied.invalid === true"
  retries: <%= 5 * cluster_timeout_factor %>
  delay: 2

- name: Delete objects that are no longer requested
  k8s_manifest:
    definition: <%= k3s_addons.deleted %>
    state: absent
    kubectl: <%= kube_kubectl %>
    timeout: <%= cluster_addons_timeout %>
  delegate_to: <%= k3s_addons_speaker %>
  run_once: true
  when: k3s_addons.deleted.length > 0

- name: List the objects kept because they hold data
  debug:
    msg: <%= k3s_addons.kept.map(line => line + ' is no longer requested. It is kept with its content; to delete it, set state absent') %>
  run_once: true
  when: k3s_addons.kept.length > 0

- name: Record the applied objects
  k8s_manifest:
    definition: <%= k3s_addons_record_configmap %>
    state: "<%= k3s_addons_lines.length > 0 ? 'present' : 'absent' %>"
    kubectl: <%= kube_kubectl %>
    timeout: <%= cluster_addons_timeout %>
  vars: { k3s_addons_lines: <%= k3s_addons.requested %> }
  delegate_to: <%= k3s_addons_speaker %>
  run_once: true
  when: k3s_addons.dropped.length > 0
