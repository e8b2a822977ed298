# A broken cluster may not answer. Then only the backup knows the volumes.
- name: Read the volumes of the cluster
  kube_provisioned_volumes: { kubectl: <%= kube_kubectl %>, timeout: <%= 10 * cluster_timeout_factor %> }
  delegate_to: <%= kube_api_host %>
  run_once: true
  failed_when: false
  when: kube_api_host !== null
  register: kube_present_volumes

- name: Look for their directories
  kube_volume_check:
    backup: <%= kube_restored_backup %>
    hosts: <%= ansible_play_hosts.filter(host => !kube_spare.includes(host) || kube_state.hosts[host]?.role) %>
    volumes: <%= kube_present_volumes.volumes ?? [] %>
  run_once: true
  register: kube_found_volumes

- name: Note the agents that join for the missing volumes
  set_fact:
    kube_empty_agents: "<%= kube_found_volumes.missing.length > 0 ? kubeArrivingHosts(kube_spec, kube_state, kube_agents).filter(host => ansible_play_hosts.includes(host)) : [] %>"
  run_once: true
