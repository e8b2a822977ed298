argument_specs:
  main:
    short_description: Uninstalls k3s from a host, and deletes its data.
    options:
      k3s_stop_timeout: { type: int, default: 120, description: 'Time limit for stopping the service, in seconds. systemd kills a hung k3s after 90.' }
      k3s_umount_timeout: { type: int, default: 15, description: 'Time limit for unmounting a file system, in seconds. After two attempts, it is unmounted with umount -l.' }
      k3s_reset_keep: { type: list, elements: str, default: [], description: 'Items to keep: logs (of pods, and of the service with OpenRC), password (of the node), releases (other k3s binaries), user (the kubeconfig of the user), firewall (its rules), host (settings of the kernel, the boot file and the runtime).' }
      k3s_reset_also: { type: list, elements: str, default: [], description: 'Additional items to remove: settings (your own settings of the service), forwarding (IP forwarding, which other bridges may need), boot and runtime (configuration files, even if they have changed since), kubelet (files that another kubelet on the host may use), linked (the content of a shared directory that a link of k3s leads to), and the files of network plugins: cni, calico, cilium, kube-router, weave.' }
      k3s_reset_force: { type: bool, default: false, description: 'With --limit: also reset hosts that are still nodes of the remaining cluster.' }
