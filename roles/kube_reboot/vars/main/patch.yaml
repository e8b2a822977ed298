# Kubernetes and the container runtimes are held back, because their versions must stay compatible.
kube_patch_always_held: [kubeadm, kubelet, kubectl, kubernetes-cni, containernetworking-plugins, 'cri-*', 'containerd*', 'docker*', 'moby-*', runc]
kube_patch_held: <%= [...kube_patch_always_held, ...cluster_patch_hold] %>
kube_patch_names: <%= vars.kube_patch?.names ?? [] %>
