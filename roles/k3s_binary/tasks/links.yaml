- name: Look for kubectl, crictl and ctr
  stat: { path: <%= item %> }
  loop: <%= ['kubectl', 'crictl', 'ctr'].flatMap(name => [k3s_bin_dir + '/' + name, '/usr/bin/' + name]) %>
  register: k3s_tools

- name: Link kubectl, crictl and ctr if they are missing
  file: { path: '<%= k3s_bin_dir %>/<%= item %>', src: k3s, state: link }
  loop: >-
    <%= ['kubectl', 'crictl', 'ctr'].filter(name => !k3s_tools.results.some(found => found.stat?.exists && basename(found.item) === name)) %>
