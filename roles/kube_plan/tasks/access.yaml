- name: Show how to use kubectl
  set_summary:
    title: Use the cluster
    lines: "<%= kubeAccessCommands({ cluster_context: kube_written_context, kubeconfig: vars.kubeconfig }) %>"
  vars: { kube_written_context: "<%= vars.k3s_kubeconfig_new?.context ?? cluster_context %>" }
