# The API endpoint of a kubeadm node cannot change, so this step only checks that the endpoint's server is not being removed.
- name: Gather the kubeadm facts
  setup: { gather_subset: ['!all', '!min', kubeadm], gather_timeout: <%= cluster_facts_timeout %> }

- name: Check that the server being removed is not the API endpoint
  assert:
    code: fixed-endpoint
    that: kubeadmLeavingEndpoint({ facts, kube_removal }) === null
    fail_msg: all nodes reach the API through <%= kubeadmLeavingEndpoint({ facts, kube_removal }) ?? '' %>, so it cannot leave. Nothing was changed
    setting: api_endpoint
    remedies:
      - Create a cluster with api_vip or a load balancer, and restore a backup there
    quiet: true
  any_errors_fatal: true
