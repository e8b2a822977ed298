- name: Check for the k3s kubeconfig
  stat: { path: /etc/rancher/k3s/k3s.yaml }
  register: k3s_admin_stat

- name: Clean up the kubeconfig of the login user
  vars: { ansible_become: false }
  become: false
  when: k3s_admin_stat.stat.exists
  block:
    - name: Find copies of the kubeconfig
      script: <%= quote(role_path + '/../k3s_server/files/user-copies.sh') %>
      check_mode: false
      changed_when: false
      register: k3s_user_copies

    - name: Remove the copies of the kubeconfig
      file: { path: <%= item %>, state: absent }
      loop: <%= k3s_user_copies.stdout_lines %>

    - name: Remove KUBECONFIG from the user's .bashrc
      lineinfile: { path: ~/.bashrc, regexp: '^export KUBECONFIG=.* # Added by tsplay$', state: absent }
