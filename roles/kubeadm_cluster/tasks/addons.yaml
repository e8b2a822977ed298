# kubeadm replaces its addons with each upgrade. A change of settings replaces only those whose inputs change, or that are missing.
- name: Plan the addons of kubeadm
  run_once: true
  vars:
    kubeadm_server: <%= [...kubeadm_plan.upload, ...kubeadm_plan.upgrade][0] %>
    kubeadm_states: <%= [...kubeadm_plan.upload, ...kubeadm_plan.upgrade].map(host => hostvars[host].kubeadm_state) %>
  block:
    # After an interrupted run, an API server that has just answered may still restart.
    - name: Read kube-proxy and CoreDNS
      kubeadm_addon_objects:
        wait: <%= kubeadm_timeout / 2 %>
        kubectl: <%= hostvars[kubeadm_api_host].kubeadm_kubectl %>
        timeout: <%= 30 * cluster_timeout_factor %>
      delegate_to: <%= kubeadm_api_host %>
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
        kubeadm_addon_plan: <%= kubeadmAddonPlan(hostvars[kubeadm_server].kubeadm_settings, kubeadm_found_addons.objects, kubeadm_addon_inputs) %>

    - name: Add the addons to the plan
      kube_plan_extras: <%= kubeadm_addon_plan.extras %>
