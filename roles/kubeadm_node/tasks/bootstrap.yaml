# Writes a kubeconfig with a short-lived bootstrap token to /run/tsplay-kubeadm/bootstrap.conf.
- name: Create a token
  command: { argv: ['<%= hostvars[kubeadm_api_host].kubeadm_paths.bin %>/kubeadm', token, create, '--ttl=<%= kubeadm_timeout * 3 %>s'] }
  delegate_to: <%= kubeadm_api_host %>
  run_once: true
  no_log: true
  register: kubeadm_token

- name: Read the certificate of the CA
  inspect: { script: cat /etc/kubernetes/pki/ca.crt }
  delegate_to: <%= kubeadm_api_host %>
  run_once: true
  register: kubeadm_ca

- name: Create the token directory
  file: { path: /run/tsplay-kubeadm, state: directory, mode: '0700' }

- name: Write the token
  copy:
    content: <%= kubeadmBootstrapConfig(kubeadm_url, kubeadm_ca.stdout, kubeadm_token.stdout) %>
    dest: /run/tsplay-kubeadm/bootstrap.conf
    mode: '0600'
  no_log: true
