- include_tasks: api.yaml
  when: kube_cluster_info === null

- name: Check that a server answers
  assert:
    code: api
    that: kube_answering.length > 0
    fail_msg: no API server is reachable<%= vars.kube_answer_needed ?? '' %>
    remedies:
      - { text: Find the cause, command: status }
    quiet: true
  run_once: true
