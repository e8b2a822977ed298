- include_role: { name: kubeadm_cluster, tasks_from: require-adopted }

- include_role: { name: kubeadm_cluster, tasks_from: wake }
  vars: { kubeadm_needs_api: false }

- import_tasks: restore/origin.yaml
  when: kube_is_server && !kubeadm_is_rebuilt

# The controller must be able to sign for every node before any is stopped.
- include_role: { name: kube_cluster, tasks_from: ca/compare }
  when: kubeadm_has_external_ca

- name: Check that the backup is compatible with the host
  assert:
    code: "<%= kubeadm_backup_fits ? 'not-confirmed' : 'restore-target' %>"
    that: kubeadm_restore_problems.length === 0
    fail_msg: <%= kubeadm_restore_problems.join('; ') %>. Nothing was changed
    quiet: true

- import_role: { name: kube_plan, tasks_from: make }
  vars: { kube_request: "<%= kubeRestoreRequest(kubeadm_servers, kubeInstalled(kube_state, kubeadm_agents), kubeadm_restore_manifest.time) %>" }

# Unpack first, so that an unreadable snapshot fails the run while the cluster is still up.
- name: Unpack the snapshot
  vars: { tsplay_topic: step }
  when: kube_is_server && kubeadm_is_joined
  block:
    - include_role: { name: kubeadm_node }

    - name: List the kubeadm images
      command: { argv: ['<%= kubeadm_paths.bin %>/kubeadm', config, images, list, --config=/etc/kubernetes/tsplay/init.yaml] }
      check_mode: false
      changed_when: false
      register: kubeadm_images

    - name: Create the directory for the keys
      file: { path: <%= kubeadm_restore_dir %>, state: directory, mode: '0700' }
      when: "!kubeadm_has_etcd"

    - name: Copy the backup to the server
      copy: { src: '<%= kubeadm_backup_dir %>/<%= item.src %>', dest: '<%= kubeadm_restore_dir %>/<%= item.dest %>', mode: '0600' }
      loop: [{ src: snapshot, dest: tsplay-snapshot }, { src: kubernetes.tar, dest: tsplay-keys.tar }]
      loop_control: { label: <%= item.src %> }
      diff: false
      when: kubeadm_has_etcd || item.src !== 'snapshot'

    - name: Restore the snapshot into a new etcd data directory
      kubeadm_step:
        src: unpack.sh
        argv: ['<%= kubeadmRestorePod({ kubeadm_settings, kubeadm_restore_members, kubeadm_images }) %>']
        installation: <%= kubeadm_installation %>
      when: kubeadm_has_etcd
