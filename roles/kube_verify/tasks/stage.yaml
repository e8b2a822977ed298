- name: Plan the next test pods, or evaluate the results
  kube_verify:
    stage: <%= kube_verify_stage %>
    namespace: <%= cluster_verify_namespace %>
    image: <%= cluster_verify_image ?? vars.kube_test_image %>
    checks: <%= cluster_verify_checks %>
    domain: <%= kube_networks.domain %>
    ports: <%= kube_ports %>
    nodes: <%= kube_verify_nodes.nodes %>
    found: <%= vars.kube_verify_state ?? {} %>
    runtimes: <%= kube_verify_runtimes %>
    timeout: <%= 5 * cluster_timeout_factor %>
  register: kube_verify_plan

- name: Run the test pods, and ask the kubelets
  kube_verify_pods:
    stage: <%= kube_verify_stage %>
    namespace: <%= cluster_verify_namespace %>
    objects: <%= kube_verify_plan.objects %>
    questions: <%= kube_verify_plan.questions %>
    wait: <%= cluster_verify_timeout %>
    kubectl: <%= kube_kubectl %>
    timeout: <%= 20 * cluster_timeout_factor %>
  when: kube_verify_stage !== 'result'
  register: kube_verify_state
