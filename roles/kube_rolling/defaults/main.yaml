# Internal: the caller sets these. See the README.
kube_change: { action: none }
kube_undo: { role: kube_rolling, tasks: fail }
kube_since: null
kube_checkpoint: null
kube_controllers: null
