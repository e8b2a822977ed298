# In check mode, a new cluster has no API.
- include_tasks: dns/scale.yaml
  when: inventory_hostname === ansible_play_hosts[0] && kube_api_host !== null
