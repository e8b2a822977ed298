k3s_kubeconfig_path: <%= kubeControllerPath(kubeconfig) %>
# The present kubeconfig of the controller.
k3s_kubeconfig_old: <%= fromYaml(k3s_kubeconfig_now.text ?? '') ?? {} %>
