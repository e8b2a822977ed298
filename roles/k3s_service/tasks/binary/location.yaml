- name: Create the data directory
  file: { path: <%= k3s_server_location %>, state: directory, mode: '0755' }

- name: Link the default data directory to the custom one
  file: { path: <%= item.path %>, state: <%= item.state %>, src: <%= item.src ?? omit %> }
  loop:
    - { path: /var/lib/rancher, state: directory }
    - { path: /var/lib/rancher/k3s, state: link, src: <%= k3s_server_location %> }
