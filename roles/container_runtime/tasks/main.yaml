- include_role: { name: kube_distribution, tasks_from: runtime }

- include_tasks: packages.yaml
  when: container_runtime_packages.length > 0

- name: Start the runtime
  service: { name: <%= container_runtime %>, state: started, enabled: true }
  when: "!kube_own_runtime"

- include_tasks: nvidia.yaml
  when: nvidia_runtime
