# Internal: the callers set it.
kube_traefik_applies: true
