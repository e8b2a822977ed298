- name: Create the image directory
  file: { path: '<%= k3s_data_dir %>/agent/images', state: directory, mode: '0755' }
  when: k3s_images.length > 0

- name: Copy k3s
  copy: &file
    src: <%= item.src %>
    dest: <%= item.dest %>
    mode: <%= item.mode %>
    owner: root
    group: root
    validate: <%= item.validate ?? omit %>
  loop: <%= k3s_release_copies.slice(0, 1) %>
  loop_control: { label: <%= item.dest %> }
  register: k3s_copied

- include_tasks: unpack.yaml
  when: k3s_unpacks_now

- name: Copy the images of k3s
  copy: *file
  loop: <%= k3s_release_copies.slice(1) %>
  loop_control: { label: <%= item.dest %> }

- name: Request a restart for the binary
  kube_restart_reason: { names: [the binary] }
  when: k3s_copied.results[0].changed

- name: Record the copied files
  script: copies.sh record <%= k3s_copies_args.map(quote).join(' ') %>
  changed_when: false
  when: "!ansible_check_mode"
