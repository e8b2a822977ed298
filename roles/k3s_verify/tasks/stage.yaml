- name: Plan the next pods, or judge the result
  k3s_verify:
    stage: <%= k3s_verify_stage %>
    namespace: <%= k3s_verify_namespace %>
    image: <%= k3s_verify_image ?? k3s_verify_helper %>
    checks: <%= k3s_verify_checks %>
    domain: <%= k3s_server_settings['cluster-domain'] ?? 'cluster.local' %>
    network: <%= k3s_network %>
    nodes: <%= fromJson(k3s_verify_nodes.stdout).items %>
    objects: <%= k3s_verify_objects %>
  register: k3s_verify_plan

- name: Create the pods
  command:
    argv: "<%= [...k3s_verify_kubectl, 'apply', '--validate=false', '-f', '-'] %>"
    stdin: "<%= toJson({ apiVersion: 'v1', kind: 'List', items: k3s_verify_plan.objects }) %>"
  changed_when: false
  register: k3s_verify_created
  until: k3s_verify_created.rc === 0
  retries: 5
  delay: 2
  when: k3s_verify_plan.objects.length > 0

- name: Wait for the pods
  command:
    argv: "<%= [...k3s_verify_kubectl, '-n', k3s_verify_namespace, 'get', 'pods,services', '-o', 'json'] %>"
  changed_when: false
  failed_when: false
  until: k3s_pods_are_ready
  when: k3s_verify_stage !== 'result'
  retries: <%= Math.ceil(k3s_verify_timeout / 2) %>
  delay: 2
  register: k3s_verify_state
