- name: Create the directories
  file: { path: <%= item %>, state: directory }
  loop: <%= unique(kube_downloads.map(file => dirname(file.dest))) %>
  delegate_to: localhost
  become: false

# Each file is a task, so that the output shows the progress.
- include_tasks: download/file.yaml
  loop: <%= kube_downloads %>
  loop_control: { loop_var: kube_file, label: <%= basename(kube_file.dest) %> }
