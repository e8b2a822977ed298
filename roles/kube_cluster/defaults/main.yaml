cluster_skip_unreachable: false

# Internal: the playbooks set these.
kube_skip_misses: null
kube_skip_lockout: null
kube_skip_except: []
kube_skip_sizes: []

# Internal: the playbooks and the tasks set these.
kube_survey_facts: null
kube_is_first_survey: false
