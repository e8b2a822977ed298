- name: Run k3s as the user
  become: true
  become_user: <%= k3s_rootless_user %>
  block:
    - name: Create the unit and configuration directories
      file: { path: <%= item %>, state: directory }
      loop: [~/.config/systemd/user, ~/.config/k3s]

    - name: Write the configuration
      template: { src: config.yaml.ejs, dest: ~/.config/k3s/config.yaml, mode: '0600' }
      no_log: true

    - name: Write the unit
      template: { src: k3s-rootless.service.ejs, dest: ~/.config/systemd/user/k3s-rootless.service, mode: '0644' }

    # Also detects a run that was interrupted before the restart. Uses microseconds, because both events may fall in one second.
    - name: Find files changed since k3s started
      shell: |
        export XDG_RUNTIME_DIR="/run/user/$(id -u)" LC_ALL=C
        since=$(systemctl --user show --timestamp=us+utc -P ActiveEnterTimestamp k3s-rootless 2>/dev/null) && [ -n "$since" ] || exit 0
        find ~/.config/k3s/config.yaml ~/.config/systemd/user/k3s-rootless.service <%= quote(k3s_binary_path) %> \
          -newerct "$since" 2>/dev/null
      changed_when: false
      check_mode: false
      register: k3s_rootless_changed_files

    - name: Start k3s
      systemd:
        name: k3s-rootless
        scope: user
        state: "<%= k3s_rootless_changed_files.stdout.trim() === '' ? 'started' : 'restarted' %>"
        enabled: true
        daemon_reload: true
      when: "!ansible_check_mode || k3s_rootless_lingers"

    - name: Wait until the API is ready
      k8s_wait: { api: true, kubectl: <%= k3s_rootless_kubectl %>, timeout: <%= k3s_rootless_timeout %>, sleep: 1 }
      environment: { KUBECONFIG: <%= k3s_rootless_home %>/.kube/k3s.yaml }
