# These are the directories that the distribution searches at startup.
- name: Look for NVIDIA's runtime
  shell: |
    for folder in /usr/local/nvidia/toolkit /usr/local/nvidia/bin /usr/local/bin /usr/bin; do
      if [ -x "$folder/nvidia-container-runtime" ]; then echo "$folder"; fi
    done
  check_mode: false
  changed_when: false
  register: container_runtime_nvidia

- name: Install NVIDIA's runtime
  package: { name: <%= nvidia_packages %>, update_cache: true, lock_timeout: <%= cluster_package_lock_timeout %> }
  when: container_runtime_nvidia.stdout === ''

- include_role: { name: kube_cluster, tasks_from: steps/nvidia }
