- import_role: { name: kube_plan, tasks_from: make }
  vars:
    kube_request: "<%= k3sTokenRequest(kube_state, ansible_play_hosts, { given: (new_token ?? new_token_file) !== null, batch: vars.batch }) %>"
