- include_role: { name: k3s_cluster, tasks_from: adopt/keep }
  when: k3s_is_adopted && vars.k3s_former_files === undefined

- name: Create the configuration directories
  file: { path: <%= item %>, state: directory, mode: '0755' }
  loop: "<%= [k3s_config_dir, k3s_config_dir + '/config.yaml.d', ...(Object.keys(k3s_files).length > 0 ? [k3s_files_dir] : [])] %>"

- name: Write config.yaml
  template:
    src: config.yaml.ejs
    dest: <%= k3s_config_dir %>/config.yaml
    mode: '0600'
    owner: root
    group: root
    # The user may have written the file before k3s was installed.
    backup: <%= facts.k3s.role === null && !facts.k3s.managed && vars.k3s_config_file === undefined %>
    diff_mask: ['[:secrets:]']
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
    diff_mask: ['[:secrets:]']
  loop: <%= k3s_service_files.filter(file => !k3s_secret_templates.includes(file.src)) %>
  loop_control: { label: <%= item.dest %> }

# These files, and the versions that they replace, may contain secrets anywhere, so their output is hidden entirely.
- name: Write the environment file and k3s_files
  template: *file
  loop: <%= k3s_service_files.filter(file => k3s_secret_templates.includes(file.src)) %>
  loop_control: { label: <%= item.dest %> }
  no_log: true
