- import_tasks: table/loaded.yaml

- name: End the trial of an interrupted run
  vars: { tsplay_changes: [end the unconfirmed restriction of the API] }
  script: api-trial.sh end <%= firewall_table_file %>
  when: firewall_is_on_trial
