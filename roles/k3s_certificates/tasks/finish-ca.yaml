- name: Remove the saved copy of the new service account key
  file: { path: <%= k3s_service_key_file %>, state: absent }
