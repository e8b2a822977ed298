# Waits for unfinished steps, starts stopped kubelets, and asks the API again if that may have changed its answer.
- name: Wait for a step still running from an earlier run
  command: { argv: [flock, -w, '<%= kubeadm_timeout * 10 %>', /run/tsplay-kubeadm/lock, 'true'] }
  check_mode: false
  changed_when: false
  when: facts.kubeadm.busy
  register: kubeadm_waited

- name: Refresh the kubeadm facts
  setup: { gather_subset: ['!all', '!min', kubeadm], gather_timeout: <%= cluster_facts_timeout %> }
  when: facts.kubeadm.busy

# Start it after an unfinished join too, because the quorum may depend on that server's etcd member.
- name: Start a stopped kubelet
  service: { name: kubelet, state: started, enabled: true }
  when: kubeadm_was_started && !facts.kubeadm.foreign && (vars.kubeadm_selected ?? ansible_play_hosts_all).includes(inventory_hostname)
  vars: { kubeadm_was_started: "<%= facts.kubeadm.state.joined !== undefined || (facts.kubeadm.holds_ports && facts.kubeadm.has_data) %>" }
  register: kubeadm_woken

- name: Name the step
  set_fact: { tsplay_step: [start, <%= inventory_hostname %>] }
  when: kubeadm_woken.changed

- name: Record the start for the plan
  kube_plan_step: { action: start, note: kubelet }
  when: ansible_check_mode && kubeadm_woken.changed

- include_role: { name: kube_cluster, tasks_from: survey/api }
  vars:
    kubeadm_wait_for_api: <%= facts.kubeadm.state.joined !== undefined && !ansible_check_mode && kubeadm_expects_api %>
    kubeadm_expects_api: <%= (vars.kubeadm_needs_api ?? true) || kubeadmIsStarting(kubeadm_servers, hostvars) %>
  when: kube_cluster_info === null || kube_answers.length < kube_servers.length || kubeadmHasWaited(ansible_play_hosts, hostvars)
