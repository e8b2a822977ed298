- import_tasks: table/loaded.yaml

- import_tasks: table/saved.yaml

- name: Record what the table restricts
  set_fact: { firewall_state: { subjects: <%= firewall_loaded_subjects %>, is_on_trial: <%= firewall_is_on_trial %> } }

- when: firewall_checks_lists && firewall_restricts && firewall_may_restrict
  block:
    - name: Read the firewalls
      setup: { gather_subset: ['!all', '!min', firewall], gather_timeout: <%= cluster_facts_timeout %> }

    - include_role: { name: kube_cluster, tasks_from: steps/ports }

    - include_tasks: web-ports.yaml
      when: firewall_listed.includes('web')

    - name: Record the ports that are open
      set_fact: { firewall_open: "<%= kubeOpenSubjects(firewall_expected, firewall_loaded.stdout, vars.firewall_services) %>" }
