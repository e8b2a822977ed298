- when: firewall_restricts && firewall_may_restrict
  block:
    - name: Read the firewalls
      setup: { gather_subset: ['!all', '!min', firewall], gather_timeout: <%= cluster_facts_timeout %> }

    - include_role: { name: kube_cluster, tasks_from: steps/ports }

    - include_tasks: web-ports.yaml
      when: firewall_listed.includes('web')

    - name: Read the loaded table
      inspect: { script: 'PATH=$PATH:/usr/sbin; nft list table inet tsplay-web 2>/dev/null; exit 0' }
      register: firewall_loaded

    - name: Record the ports that are open
      set_fact: { firewall_open: "<%= kubeOpenSubjects(firewall_expected, firewall_loaded.stdout, vars.firewall_services) %>" }
