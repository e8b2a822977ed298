# k3s would apply the file again at each start. Its objects outlive it and its Addon.
- name: Look for the first HelmChartConfigs
  stat: { path: <%= kube_traefik_file %> }
  register: kube_traefik_found

- name: Hand the first HelmChartConfigs over
  when: kube_traefik_found.stat.exists
  block:
    # If k3s rejects them, kube_addons writes them.
    - name: Wait until k3s has applied them
      kube_list: { resource: addons, namespace: kube-system, name: <%= kube_traefik_addon %>, required: false, kubectl: <%= kube_kubectl %>, timeout: <%= 30 * cluster_timeout_factor %> }
      register: kube_traefik_applied
      until: ansible_check_mode || Boolean(kube_traefik_applied.addons?.[0]?.spec?.checksum) || kube_traefik_applied.attempts >= cluster_timeout_factor * 20
      retries: <%= 20 * cluster_timeout_factor %>
      delay: 1

    - name: Delete their file
      file: { path: <%= kube_traefik_file %>, state: absent }

    - name: Delete its Addon
      kube_delete:
        resource: addons
        namespace: kube-system
        names: [<%= kube_traefik_addon %>]
        summary: delete the Addon of the values of Traefik
        kubectl: <%= kube_kubectl %>
        timeout: <%= 30 * cluster_timeout_factor %>
