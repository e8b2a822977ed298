# preflight has checked a new server, unless the role runs alone.
- include_tasks: check.yaml
  when: "!facts.api_vip && vars.api_vip_ping === undefined && vars.kube_operation === undefined"

- name: Check that the addresses of all servers are known
  assert:
    code: unknown-address
    that: api_vip_servers_without_address.length === 0
    fail_msg: this run has no address of <%= api_vip_servers_without_address.join(', ') %> for api_vip
    remedies:
      - Set cluster_node_ip for these hosts
    quiet: true

- name: Install HAProxy and keepalived
  package: { name: <%= item.package %>, update_cache: true, lock_timeout: <%= cluster_package_lock_timeout %> }
  loop: <%= api_vip_services %>
  loop_control: { label: <%= item.package %> }
  register: api_vip_packages

# The role installs separate units, so it never changes an existing HAProxy or keepalived configuration.
- name: Disable the default HAProxy and keepalived services
  service: { name: <%= item.item.package %>, state: stopped, enabled: false }
  loop: <%= api_vip_packages.results.filter(result => result.changed) %>
  loop_control: { label: <%= item.item.package %> }

- name: Allow HAProxy to use the API ports in SELinux
  seboolean: { name: haproxy_connect_any, state: true, persistent: true }
  when: facts.selinux !== 'disabled'

- name: Write the settings
  template: { src: <%= item.src %>, dest: <%= item.config %>, mode: '0644' }
  loop: <%= api_vip_services %>
  loop_control: { label: <%= item.config %> }

- name: Write the systemd units
  copy: { src: <%= item.name %>.service, dest: '/etc/systemd/system/<%= item.name %>.service', mode: '0644' }
  loop: <%= api_vip_services %>
  loop_control: { label: <%= item.name %> }
  register: api_vip_units

- name: Check whether the services need a reload
  inspect: { script: '[ ! -e "/run/$1/loaded" ] || cmp -s "$2" "/run/$1/loaded" || echo outdated', argv: [<%= item.name %>, <%= item.config %>] }
  loop: <%= api_vip_services %>
  loop_control: { label: <%= item.name %> }
  register: api_vip_loaded

# Reload before new servers start, so that they receive advertisements from the current owner of the address.
- name: Reload the services
  systemd: { name: <%= item.item.name %>, state: reloaded }
  loop: <%= api_vip_loaded.results.filter(result => result.stdout === 'outdated') %>
  loop_control: { label: <%= item.item.name %> }

- name: Start the services
  systemd: { name: <%= item.name %>, state: started, enabled: true, daemon_reload: <%= api_vip_units.changed %> }
  loop: <%= api_vip_services %>
  loop_control: { label: <%= item.name %> }
  register: api_vip_started

# If the services run and the address does not respond, the plan lists this wait.
- name: Wait until the virtual IP is reachable
  wait_for: { host: <%= api_vip %>, port: <%= api_port %>, timeout: <%= api_vip_timeout %> }
  when: "!ansible_check_mode || !(api_vip_units.changed || api_vip_started.changed)"
