kubeconfig: ~/.kube/config
use_context: false
replace_context: false
