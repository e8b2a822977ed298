- name: Start the firewall on trial
  vars: { tsplay_topic: notable, tsplay_changes: [enable the firewall] }
  script: trial.sh start <%= [firewall_to_enable, firewall_confirm_timeout, firewall_ssh_file, ...firewall_ssh.needed].map(word => quote(`${word}`)).join(' ') %>
  environment: { PROGRAMS: <%= firewall_programs %> }

# An open connection passes most firewalls, so only a new login proves anything.
- name: Confirm the firewall with a new login
  when: "!ansible_check_mode"
  block:
    - meta: reset_connection

    - name: Log in again
      wait_for_connection: { timeout: <%= Number(firewall_confirm_timeout) + 90 * cluster_timeout_factor %>, connect_timeout: <%= 5 * cluster_timeout_factor %> }

    - name: Keep the firewall enabled
      vars: { tsplay_changes: [enable the firewall] }
      script: trial.sh confirm
      register: firewall_trial

    - name: Check that the firewall has admitted the login
      assert:
        code: firewall
        that: firewall_trial.stdout.trim() !== 'undone'
        fail_msg: <%= firewall_to_enable %> admitted no new SSH login at port <%= firewall_ssh.needed.join(', ') %> within <%= firewall_confirm_timeout %> s, so the host has turned it off again
        remedies:
          - Look for rules of <%= firewall_to_enable %> that block SSH, or raise firewall_confirm_timeout
        quiet: true
