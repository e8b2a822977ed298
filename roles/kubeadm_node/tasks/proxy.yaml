# Set the proxy only for the runtime, because kubeadm would copy it into the control plane pods.
# If the proxy is removed, the environment file is emptied but not deleted.
- name: Create the runtime drop-in directory
  file: { path: '/etc/systemd/system/<%= container_runtime %>.service.d', state: directory, mode: '0755' }

- name: Write the systemd drop-in for the runtime
  copy:
    content: "[Service]\nEnvironmentFile=-/etc/kubernetes/tsplay/runtime.env\n"
    dest: /etc/systemd/system/<%= container_runtime %>.service.d/tsplay-proxy.conf
    mode: '0644'

- name: Reload systemd
  systemd: { daemon_reload: true }

# A proxy URL may contain a password.
- name: Write the proxy settings for the runtime
  copy: { content: <%= kubeadm_runtime_environment %>, dest: /etc/kubernetes/tsplay/runtime.env, mode: '0600' }
  no_log: true
  register: kubeadm_proxy_written

- name: Request a restart for the proxy
  kube_restart_reason: { names: [the proxy], needs: runtime }
  when: kubeadm_proxy_written.changed && kubeadm_state.joined !== undefined
