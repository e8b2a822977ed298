# k3s would apply the file again at each start. Its objects outlive it and its Addon.
- name: Look for the first HelmChartConfigs
  stat: { path: <%= kube_traefik_file %> }
  register: kube_traefik_found

- name: Hand the first HelmChartConfigs over
  when: kube_traefik_found.stat.exists
  block:
    # If k3s rejects them, kube_addons writes them.
    - name: Wait until k3s has applied them
      command: { argv: "<%= [...kube_kubectl_argv, 'get', ...kube_traefik_addon, '-o', 'jsonpath={.spec.checksum}'] %>" }
      register: kube_traefik_applied
      until: kube_traefik_applied.stdout !== '' || kube_traefik_applied.attempts >= cluster_timeout_factor * 20
      retries: <%= 20 * cluster_timeout_factor %>
      delay: 1
      changed_when: false
      failed_when: false

    - name: Delete their file
      file: { path: <%= kube_traefik_file %>, state: absent }

    - name: Delete its Addon
      vars: { tsplay_changes: [delete the Addon of the values of Traefik] }
      command: { argv: "<%= [...kube_kubectl_argv, 'delete', ...kube_traefik_addon] %>" }
