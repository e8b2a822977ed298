- name: Check that the ingress can be restricted
  assert:
    code: unfit-host
    that: facts.init === 'systemd'
    fail_msg: firewall_web_enforce needs systemd
    setting: firewall_web_enforce
    remedies:
      - Remove it for this host
    quiet: true

- import_tasks: access.yaml

- include_role: { name: kube_distribution, tasks_from: ports }

- import_tasks: web-ports.yaml

- name: Warn of a missing ingress
  kube_plan_extras: { warnings: ['the ingress has no Service yet, so its node ports will be open: repeat the command when it has one'] }
  run_once: true
  when: vars.firewall_awaits_ingress === true && !kubeIngressPorts(firewall_services)?.length

- name: Install nft
  package: { name: nftables, update_cache: true, lock_timeout: <%= cluster_package_lock_timeout %> }
  when: facts.firewall.nftables === 'absent'

- name: Read the rules of the ingress
  inspect: { script: '[ ! -e "$1" ] || cat "$1"', argv: [<%= firewall_web_file %>] }
  register: firewall_web_now

- name: Plan the rules of the ingress
  kube_ingress_plan:
    cluster: <%= firewall_cluster %>
    ssh_ports: <%= firewall_ssh.ports %>
    ports: <%= kubeIngressPorts(firewall_services) %>
    file: <%= firewall_web_now.stdout %>
  register: firewall_web_plan

- name: Install the service that loads the rules at boot
  copy: { src: tsplay-web.service, dest: <%= firewall_web_unit %>, mode: '0644' }
  register: firewall_web_service

# The rules load before the file changes, so an interrupted run leaves no file that the kernel lacks.
- name: Restrict the ingress
  copy: { content: <%= firewall_web_plan.table %>, dest: <%= firewall_web_file %>, mode: '0644', validate: /usr/sbin/nft -f %s }

- name: Look for the table of the ingress
  inspect: { script: '/usr/sbin/nft list tables 2>/dev/null; exit 0' }
  register: firewall_tables

- name: Start the service that loads the rules
  systemd:
    name: tsplay-web
    enabled: true
    state: "<%= firewall_tables.stdout_lines.includes('table inet tsplay-web') ? 'started' : 'restarted' %>"
    daemon_reload: <%= firewall_web_service.changed %>
  when: "!(ansible_check_mode && firewall_web_service.changed)"
