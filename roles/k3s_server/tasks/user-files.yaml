- name: Detect the login user
  command: { argv: [id, -u] }
  become: false
  vars: { ansible_become: false }
  changed_when: false
  check_mode: false
  register: k3s_login

- name: Read the kubeconfig
  slurp: { src: /etc/rancher/k3s/k3s.yaml }
  no_log: true
  failed_when: k3s_admin_file.failed && !ansible_check_mode
  when: k3s_login.stdout !== '0'
  register: k3s_admin_file

- name: Set up kubectl for the login user
  vars: { ansible_become: false }
  become: false
  no_log: true
  when: k3s_admin_file.text !== undefined
  block:
    - name: Find earlier copies of the kubeconfig
      script: user-copies.sh
      check_mode: false
      changed_when: false
      register: k3s_user_copies

    - name: Create the kubeconfig directory
      file: { path: ~/.kube, state: directory, mode: '0750' }

        # Back up the existing kubeconfig, unless it is an earlier copy from k3s.
    - name: Write the kubeconfig of the user
      copy:
        content: <%= k3s_admin_file.text %>
        dest: ~/.kube/config
        mode: '0600'
        backup: <%= !k3s_user_copies.stdout_lines.some(path => path.endsWith('/.kube/config')) %>

    - name: Set KUBECONFIG in .bashrc
      lineinfile:
        path: ~/.bashrc
        create: true
        regexp: '^export KUBECONFIG=~/\.kube/config'
        line: <%= k3s_bashrc_line %>
