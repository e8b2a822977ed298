# kubeadm replaces its addons with each upgrade. A change of settings replaces only those whose inputs change, or that are missing.
- name: Plan the addons of kubeadm
  run_once: true
  vars:
    kubeadm_server: <%= [...kubeadm_plan.upload, ...kubeadm_plan.upgrade][0] %>
    kubeadm_states: <%= [...kubeadm_plan.upload, ...kubeadm_plan.upgrade].map(host => hostvars[host].kubeadm_state) %>
  block:
    # After an interrupted run, an API server that has just answered may still restart.
    - name: Read kube-proxy and CoreDNS
      command:
        argv: "<%= [...hostvars[kubeadm_api_host].kubeadm_kubectl_argv, 'get', ...kubeadm_addon_objects, ...kubeadm_addon_options] %>"
      vars:
        kubeadm_addon_objects: [daemonset/kube-proxy, configmap/kube-proxy, deployment/coredns, service/kube-dns]
        kubeadm_addon_options:
          [--namespace=kube-system, --ignore-not-found, --show-managed-fields, --output=json, '--request-timeout=<%= 30 * cluster_timeout_factor %>s']
      delegate_to: <%= kubeadm_api_host %>
      check_mode: false
      changed_when: false
      until: "!kubeadm_found_addons.failed"
      retries: <%= Math.ceil(kubeadm_timeout / 10) %>
      delay: 5
      register: kubeadm_found_addons

    - name: Compare the files of a server with the inventory
      kubeadm_setting_changes: { files: "<%= [...kubeadmConfigFiles(kubeadm_of_server), ...kubeadmKubeletFiles(kubeadm_of_server)] %>" }
      vars: { kubeadm_of_server: { kubeadm_settings: "<%= hostvars[kubeadm_server].kubeadm_settings %>" } }
      delegate_to: <%= kubeadm_server %>
      register: kubeadm_file_changes

    - name: Find the inputs of the addons
      set_fact:
        kubeadm_addon_inputs:
          applied: <%= kubeadmAppliedHashes(kubeadm_states, hostvars[kubeadm_server].kubeadm_wanted, kubeadm_file_changes.settings) %>
          wanted: <%= hostvars[kubeadm_server].kubeadm_wanted %>
          upgrades: <%= kubeadm_plan.upgrade.length > 0 %>

    - name: Select the addons to replace
      set_fact:
        kubeadm_addon_plan: <%= kubeadmAddonPlan(hostvars[kubeadm_server].kubeadm_settings, kubeadm_found_addons.stdout, kubeadm_addon_inputs) %>

    - name: Add the addons to the plan
      kube_plan_extras: <%= kubeadm_addon_plan.extras %>
