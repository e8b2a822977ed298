k3s_kubeconfig_path: <%= kubeControllerPath(kubeconfig) %>
# The existing kubeconfig on the controller.
k3s_kubeconfig_old: <%= fromYaml(k3s_kubeconfig_now.text ?? '') ?? {} %>
