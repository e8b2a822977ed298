# A node that runs with a full disk would not start again.
- name: Check the free space
  kube_space: { needs: [{ path: <%= kube_paths.config %> }, { path: <%= kube_data_dir %> }] }

- include_role: { name: kube_cluster, tasks_from: steps/quorum }
  when: kube_turn.quorum
