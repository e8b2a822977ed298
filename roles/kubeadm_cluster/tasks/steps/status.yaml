- name: Gather the kubeadm facts
  setup: { gather_subset: ['!all', '!min', firewall, network, kubeadm], gather_timeout: <%= cluster_facts_timeout %> }

- include_role: { name: kubeadm_node, tasks_from: certificates }

- name: Describe the host
  set_fact:
    kube_status_probe: { stdout: "<%= kubeadmStatusText({ facts, kubeadm_certificate_files }) %>" }
    kube_digests: "<%= facts.kubeadm.state.joined ? [facts.kubeadm.kubelet_files, facts.kubeadm.state.kubelet ?? ''] : [] %>"

- name: Check the scheduled backups
  kube_schedule_state:
    prefix: <%= vars.kubeadm_backup_host_dir ?? '/var/backups/kubeadm' %>/
    interval: <%= kubeadm_schedule.interval %>
    is_default: <%= kubeadm_schedule.isDefault %>
  register: kube_status_backups
  when: facts.kubeadm.role === 'server' && Boolean(facts.kubeadm.state.backup_timer ?? kubeadm_schedule.calendar)
