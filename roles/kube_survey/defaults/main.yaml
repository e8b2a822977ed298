# Internal: the playbooks and the tasks set these.
kube_survey_facts: null
kube_is_first_survey: false
