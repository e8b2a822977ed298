k3s_kubeconfig_path: <%= kubeControllerPath(kubeconfig) %>
kube_prints_kubeconfig: <%= toBool(vars.print_kubeconfig ?? false) %>
# The existing kubeconfig on the controller.
k3s_kubeconfig_old: <%= fromYaml(k3s_kubeconfig_now.text ?? '') ?? {} %>
k3s_kubeconfig_problem: <%= kubeKubeconfigProblem({ k3s_kubeconfig_stat, k3s_kubeconfig_now }) %>
