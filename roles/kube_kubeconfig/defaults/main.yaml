kubeconfig: ~/.kube/config
use_context: false
