# Updates the copies of the k3s kubeconfig. Other roles include this file after changing a server's certificates.
- include_tasks: user.yaml
  when: user_kubectl && vars.ansible_user !== 'root' && k3s_api_servers.includes(inventory_hostname)

- include_role: { name: kube_kubeconfig }
  when: k3s_is_first_server && kubeconfig !== null
