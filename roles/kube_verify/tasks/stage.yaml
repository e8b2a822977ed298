- name: Plan the next pods, or judge the result
  kube_verify:
    stage: <%= kube_verify_stage %>
    namespace: <%= k3s_verify_namespace %>
    image: <%= k3s_verify_image ?? vars.kube_test_image %>
    checks: <%= k3s_verify_checks %>
    domain: <%= kube_networks.domain %>
    ports: <%= kube_ports %>
    nodes: <%= fromJson(kube_verify_nodes.stdout).items %>
    objects: <%= kube_verify_objects %>
  register: kube_verify_plan

- name: Create the pods
  command:
    argv: "<%= [...kube_verify_kubectl, 'apply', '--validate=false', '-f', '-'] %>"
    stdin: "<%= toJson({ apiVersion: 'v1', kind: 'List', items: kube_verify_plan.objects }) %>"
  changed_when: false
  register: kube_verify_created
  until: kube_verify_created.rc === 0
  retries: 5
  delay: 2
  when: kube_verify_plan.objects.length > 0

- name: Wait for the pods
  command:
    argv: "<%= [...kube_verify_kubectl, '-n', k3s_verify_namespace, 'get', 'pods,services', '-o', 'json'] %>"
  changed_when: false
  failed_when: false
  until: kube_pods_are_ready
  when: kube_verify_stage !== 'result'
  retries: <%= Math.ceil(k3s_verify_timeout / 2) %>
  delay: 2
  register: kube_verify_state
