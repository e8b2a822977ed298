- name: Read the kubeconfig of the server
  slurp: { src: <%= kube_paths.kubeconfig %> }
  no_log: true
  failed_when: k3s_admin_file.failed && !ansible_check_mode
  register: k3s_admin_file

- name: Read the former CAs of the cluster
  inspect: { script: '[ ! -e "$1" ] || cat "$1"', argv: [<%= kube_paths.config %>/.tsplay-former-cas] }
  register: k3s_former_cas

- name: Add the cluster to the kubeconfig of the controller
  delegate_to: localhost
  become: false
  when: k3s_admin_file.text !== undefined
  block:
    - import_tasks: read.yaml

    - name: Merge the cluster into the kubeconfig
      k3s_kubeconfig:
        name: <%= cluster_context %>
        server: <%= vars.k3s_client_url ?? vars.k3s_url ?? kubeUrl({ api_endpoint, api_port }) %>
        admin: <%= fromYaml(k3s_admin_file.text) %>
        former_cas: <%= k3s_former_cas.stdout %>
        person: <%= vars.k3s_kubeconfig_person ?? null %>
        present: <%= k3s_kubeconfig_old %>
        use: <%= use_context %>
        replace: <%= replace_context %>
        substitute: <%= Boolean(vars.k3s_client_url) %>
        via: <%= vars.kubeconfig_server ?? null %>
      no_log: true
      register: k3s_kubeconfig_new

    - import_tasks: write.yaml
      when: "!kube_prints_kubeconfig"

    - import_tasks: print.yaml
      when: kube_prints_kubeconfig

- name: Name the server of the kubeconfig
  debug: { msg: "<%= kube_endpoint_server %> did not answer, so the kubeconfig has <%= vars.k3s_client_url %>" }
  when: Boolean(vars.k3s_client_url) && k3s_kubeconfig_new.context !== undefined && !k3s_kubeconfig_new.via
