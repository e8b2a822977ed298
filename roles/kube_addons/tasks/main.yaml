- import_tasks: objects.yaml

- import_tasks: host.yaml
  when: kube_distribution === 'k3s'
