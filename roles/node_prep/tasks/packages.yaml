- include_role: { name: kube_cluster, tasks_from: steps/repositories }

- name: Detect an immutable system
  inspect: { src: immutable.sh, argv: <%= node_prep_all_packages %> }
  register: node_prep_immutable

- name: Report the packages that an immutable system lacks
  fail:
    code: unfit-host
    msg: tsplay cannot install packages on an immutable system
    remedies:
      - { text: "Run this on the host, and reboot it", lines: ["<%= node_prep_immutable.stdout_lines.join(' ') %>"] }
  when: node_prep_immutable.stdout_lines.length > 1

- name: Install missing packages
  package: { name: <%= node_prep_all_packages %>, update_cache: true, lock_timeout: <%= cluster_package_lock_timeout %> }
  when: node_prep_immutable.stdout === ''
