- name: Configure Traefik before its first installation
  when: kube_traefik_first_configs.length > 0
  block:
    - name: Create the manifest directory
      file: { path: <%= kube_data_dir %>/server/manifests, state: directory, mode: '0700' }

    - name: Write the first HelmChartConfigs
      kube_first_configs: { dest: <%= kube_traefik_file %>, configs: <%= kube_traefik_first_configs %>, k3s_release: <%= vars.k3s_release ?? null %> }
