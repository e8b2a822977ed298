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

- import_tasks: table/install-nft.yaml

- include_tasks: check-proxy.yaml
  when: firewall_closes_more

- import_tasks: table/loadable.yaml

- name: Record what the run closes
  set_fact: { firewall_closes: "<%= kube_installed.role === null || !firewall_can_load ? [] : firewall_subjects.filter(subject => !firewall_had.includes(subject)) %>" }

- name: Show the ports that close
  kube_plan_extras: { code: firewall, warnings: <%= firewall_closings %>, risks: <%= firewall_planned_closings %> }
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

- import_tasks: table/load.yaml
  when: firewall_can_load

- name: Leave the table for the nft of the distribution
  set_fact: { firewall_awaits_nft: true }
  when: "!firewall_can_load && facts.firewall.nftables === 'absent' && kube_installed.role === null"
