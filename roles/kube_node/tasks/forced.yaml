- name: Report the failed drain
  debug:
    msg: the drain of <%= kube_node_name %> has failed. With <%= tsplayOption('cluster_force_drain') %>, the run continues although pods remain there
