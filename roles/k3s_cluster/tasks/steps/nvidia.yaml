# k3s detects a newly installed runtime only after a restart, and only in the directories listed below.
- name: Check whether k3s has detected the NVIDIA runtime
  shell: |
    config=<%= quote(k3s_data_dir) %>/agent/etc/containerd/config.toml
    if [ -f "$config" ] && ! grep -q nvidia-container-runtime "$config"; then
      for folder in /usr/local/nvidia/toolkit /usr/local/nvidia/bin /usr/local/bin /usr/bin; do
        if [ -x "$folder/nvidia-container-runtime" ]; then echo unseen; break; fi
      done
    fi
  check_mode: false
  changed_when: false
  register: k3s_nvidia
  when: container_runtime === 'k3s' && containerd_config_template === null && facts.k3s.service === 'active'

# Check mode has not installed the runtime.
- name: Request a restart for NVIDIA's runtime
  kube_restart_reason: { names: [the runtime of NVIDIA] }
  when: k3s_nvidia.stdout === 'unseen' || (ansible_check_mode && !k3s_nvidia.skipped && vars.container_runtime_nvidia?.stdout === '')
