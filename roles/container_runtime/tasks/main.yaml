- name: Check the runtime, and write the settings of its registries
  include_role: { name: kube_cluster, tasks_from: steps/runtime }

- name: Install an external runtime
  include_tasks: packages.yaml
  when: container_runtime_packages.length > 0

- name: Start the runtime
  service: { name: <%= container_runtime %>, state: started, enabled: true }
  when: "!kube_own_runtime"

- name: Add NVIDIA's runtime
  include_tasks: nvidia.yaml
  when: nvidia_runtime
