k3s_kubeconfig_path: <%= k3sKubeconfigPath(kubeconfig) %>
# The present kubeconfig of the controller.
k3s_kubeconfig_old: <%= fromYaml(k3s_kubeconfig_now.text ?? '') ?? {} %>
