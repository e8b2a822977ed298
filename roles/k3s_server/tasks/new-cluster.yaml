# Runs on one server, before a new cluster starts.
- import_role: { name: kube_addons, tasks_from: traefik/first-configs }
