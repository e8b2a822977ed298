# Ignore errors logged before this run, which cannot be the cause.
- name: Read the errors from the k3s log
  k3s_log: { unit: <%= k3s_unit %>, since: <%= facts.time.epoch %> }
  failed_when: false
  register: k3s_log_errors

- import_role: { name: kube_rolling, tasks_from: rollback }
  vars: { kube_resume: { role: k3s_service, tasks: resume } }

- include_role: { name: k3s_upgrade, tasks_from: rollback }
  when: k3s_upgrade_rollback && k3s_changes_release && (vars.k3s_forgotten !== undefined || vars.k3s_due?.start === null)

- name: Start k3s again after the database backup
  service: { name: <%= k3s_unit %>, state: started, timeout: <%= k3s_start_timeout %> }
  when: vars.k3s_stopped?.changed === true && vars.k3s_switched?.changed !== true

- name: Report the failure
  fail:
    code: node-failed
    msg: <%= k3s_failure %>
    remedies:
      - { text: To continue, repeat: true }
