- import_tasks: access.yaml

- import_tasks: balancer.yaml

- include_tasks: web-ports.yaml
  when: firewall_subjects.includes('web')

- name: Warn of a missing ingress
  kube_plan_extras: { code: firewall, warnings: ['the ingress has no Service yet, so its node ports will be open: repeat the command when it has one'] }
  run_once: true
  when: vars.firewall_awaits_ingress === true && !kubeIngressPorts(vars.firewall_services)?.length

- name: Plan the table that restricts sources
  kube_restriction_plan: &table
    cluster: <%= firewall_cluster %>
    subjects: <%= firewall_subjects %>
    nodes: <%= firewall_node_sources %>
    ssh_ports: <%= firewall_ssh.ports %>
    ports: <%= kubeIngressPorts(vars.firewall_services) %>
    file: <%= firewall_table_now.stdout %>
  register: firewall_table

# Only a setting of the user can stop the run. A host may lack the package, or its kernel a part of nftables.
- name: Install nft
  package: { name: nftables, update_cache: true, lock_timeout: <%= cluster_package_lock_timeout %> }
  when: facts.firewall.nftables === 'absent' && (firewall_required.length > 0 || !vars.airgap_dir)
  failed_when: firewall_required.length > 0 && firewall_package.failed
  register: firewall_package

- name: Check that the host can load the table
  inspect: { script: 'printf "%s" "$1" | /usr/sbin/nft -c -f - >/dev/null 2>&1 && echo yes; exit 0', argv: [<%= firewall_table.table %>] }
  when: firewall_required.length === 0 && !(ansible_check_mode && firewall_package.changed)
  register: firewall_loadable

- name: Record what the run closes
  set_fact: { firewall_closes: "<%= kube_installed.role === null || !firewall_can_load ? [] : firewall_subjects.filter(subject => !firewall_had.includes(subject)) %>" }

- name: Show the ports that close
  kube_plan_extras: { code: firewall, warnings: <%= firewall_closings %>, risks: <%= firewall_closings %> }
  run_once: true
  when: firewall_closings.length > 0

- name: Read the clients of the API
  inspect: { src: clients.sh }
  when: firewall_closes.includes('api') && !toBool(vars.firewall_cut_clients ?? false)
  register: firewall_clients

- name: Check that no client is blocked
  kube_restriction_plan:
    <<: *table
    connections: <%= firewall_clients.stdout_lines %>
  when: firewall_clients.stdout_lines !== undefined

- include_tasks: api-trial.yaml
  when: firewall_closes.includes('api') && kube_api_host !== null && !ansible_check_mode

- when: firewall_can_load
  block:
    - name: Install the service that loads the table at boot
      copy: { src: tsplay-web.service, dest: <%= firewall_table_unit %>, mode: '0644' }
      register: firewall_table_service

    # The rules load before the file changes, so an interrupted run leaves no file that the kernel lacks.
    - name: Restrict the sources
      copy: { content: <%= firewall_table.table %>, dest: <%= firewall_table_file %>, mode: '0644', validate: /usr/sbin/nft -f %s }
      register: firewall_table_update

    - name: Look for the loaded table
      inspect: { script: '/usr/sbin/nft list tables 2>/dev/null; exit 0' }
      register: firewall_tables

    - name: Start the service that loads the table
      systemd:
        name: tsplay-web
        enabled: true
        state: "<%= firewall_tables.stdout_lines.includes('table inet tsplay-web') ? 'started' : 'restarted' %>"
        daemon_reload: <%= firewall_table_service.changed %>
      when: "!(ansible_check_mode && firewall_table_service.changed)"

    - name: Record the change of the overlay's sources
      set_fact: { firewall_changed: true }
      when: firewall_table_update.changed && firewall_subjects.includes('overlay')
