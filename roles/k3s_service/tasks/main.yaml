- name: Check that no token is on the command line
  assert:
    that: "!/--(agent-)?token[ =]/.test(k3s_args)"
    fail_msg: "every user of the host can read the arguments of a command: set the token in `token` or in server_config_yaml"

# The bundled playbooks run these checks on all nodes up front, in which case they are skipped here.
- include_role: { name: k3s_adopt }
  when: k3s_is_adopted && vars.k3s_losses === undefined

- include_role: { name: k3s_cluster, tasks_from: check-keys }
  when: vars.k3s_checked_keys === undefined && k3s_new_keys.length > 0

- include_role: { name: k3s_adopt, tasks_from: keep }
  when: k3s_is_adopted && vars.k3s_former_files === undefined

- name: Create the configuration directories
  file: { path: <%= item %>, state: directory, mode: '0755' }
  loop: "<%= [k3s_config_dir, k3s_config_dir + '/config.yaml.d', ...(Object.keys(k3s_files).length > 0 ? [k3s_files_dir] : [])] %>"

- include_tasks: files.yaml
  when: Object.keys(k3s_files).length > 0 || facts.k3s.files.length > 0

- import_role: { name: k3s_cluster, tasks_from: node-network }

- name: Write config.yaml
  template:
    src: config.yaml.ejs
    dest: <%= k3s_config_dir %>/config.yaml
    mode: '0600'
    owner: root
    group: root
    # The user may have written the file before k3s was installed.
    backup: <%= facts.k3s.role === null && !facts.k3s.managed && vars.k3s_config_file === undefined %>
    diff_mask: <%= kubeSecretPatterns() %>
  register: k3s_config_file

- name: Delete the settings of an upgrade, which config.yaml now has
  file: { path: <%= k3s_config_dir %>/config.yaml.d/zz-tsplay-upgrade.yaml, state: absent }
  when: facts.k3s.sources?.some(path => path.endsWith('/zz-tsplay-upgrade.yaml')) === true

- name: Write the service files
  template: &file
    src: <%= item.src %>
    dest: <%= item.dest %>
    mode: <%= item.mode %>
    owner: root
    group: root
    diff_mask: <%= kubeSecretPatterns() %>
  loop: <%= k3s_service_files.filter(file => !k3s_secret_templates.includes(file.src)) %>
  loop_control: { label: <%= item.dest %> }
  register: k3s_unit_files

# These files, and the versions that they replace, may contain secrets anywhere, so their output is hidden entirely.
- name: Write the environment file and k3s_files
  template: *file
  loop: <%= k3s_service_files.filter(file => k3s_secret_templates.includes(file.src)) %>
  loop_control: { label: <%= item.dest %> }
  no_log: true
  register: k3s_secret_files

- import_role: { name: k3s_scripts }

- include_role: { name: cgroup_driver, tasks_from: restart }
  when: vars.cgroup_restart_due === true

- import_tasks: state.yaml

- include_tasks: start-early.yaml
  when: vars.k3s_start_only === true

- import_tasks: run.yaml
  when: vars.k3s_start_only !== true
