- name: Configure Traefik before its first installation
  when: Boolean(kube_traefik_first_configs)
  block:
    - name: Create the manifest directory
      file: { path: <%= kube_data_dir %>/server/manifests, state: directory, mode: '0700' }

    - name: Write the first HelmChartConfigs
      copy: { dest: <%= kube_traefik_file %>, content: <%= kube_traefik_first_configs %>, mode: '0600' }
      diff: false
