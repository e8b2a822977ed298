# Starts kube_reverted_server with its restored files. Its record goes last, so that the next run finishes an interrupted rollback.
- name: Restart the container runtime
  service: { name: <%= item %>, state: restarted }
  loop: <%= kubeRestoredRuntimes(kube_reverted_server.paths ?? [], kube_distribution) %>
  delegate_to: <%= kube_reverted_server.item %>

- include_role: { name: kube_cluster, tasks_from: steps/resume }
  vars: { kube_resumed: { host: <%= kube_reverted_server.item %>, mark: <%= kube_reverted_server.mark %>, paths: <%= kube_reverted_server.paths %> } }

- name: Delete the saved files
  kube_checkpoint: { dir: <%= kube_paths.config %>, part: <%= item %>, state: absent }
  loop: [node, control-plane, controllers]
  delegate_to: <%= kube_reverted_server.item %>
  changed_when: false
