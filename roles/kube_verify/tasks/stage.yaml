- name: Plan the next test pods, or evaluate the results
  kube_verify:
    stage: <%= kube_verify_stage %>
    namespace: <%= cluster_verify_namespace %>
    image: <%= cluster_verify_image ?? vars.kube_test_image %>
    checks: <%= cluster_verify_checks %>
    domain: <%= kube_networks.domain %>
    ports: <%= kube_ports %>
    nodes: <%= fromJson(kube_verify_nodes.stdout).items %>
    objects: <%= kube_verify_objects %>
    answers: <%= vars.kube_verify_kubelet_results?.stdout_lines ?? [] %>
    runtimes: <%= kube_verify_runtimes %>
    timeout: <%= 5 * cluster_timeout_factor %>
  register: kube_verify_plan

- name: Create the pods
  command:
    argv: "<%= [...kube_verify_kubectl, 'apply', '--validate=false', '-f', '-'] %>"
    stdin: "<%= toJson({ apiVersion: 'v1', kind: 'List', items: kube_verify_plan.objects }) %>"
  changed_when: false
  register: kube_verify_created
  until: kube_verify_created.rc === 0
  retries: <%= 5 * cluster_timeout_factor %>
  delay: 2
  when: kube_verify_plan.objects.length > 0

- name: Wait for the pods
  command:
    argv: "<%= [...kube_verify_kubectl, '-n', cluster_verify_namespace, 'get', 'pods,services', '-o', 'json'] %>"
  changed_when: false
  # The next stage reports which pods are late and why.
  failed_when: false
  until: kube_pods_are_ready
  when: kube_verify_stage !== 'result'
  retries: <%= kube_verify_retries %>
  delay: 2
  register: kube_verify_state

- name: Test logs and exec, and read the kubelet cgroup drivers
  script:
    cmd: ask-kubelets.sh <%= [cluster_verify_namespace, ...kube_kubectl_argv].map(quote).join(' ') %>
    stdin: <%= kube_verify_plan.questions.join('\n') %>
  environment: { TIMEOUT_FACTOR: <%= cluster_timeout_factor %> }
  changed_when: false
  when: kube_verify_plan.questions.length > 0
  register: kube_verify_kubelet_results
