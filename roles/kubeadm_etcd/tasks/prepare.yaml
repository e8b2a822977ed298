# No running member is changed.
- name: Prepare the etcd hosts
  when: kubeadm_is_etcd_host
  block:
    - name: Create the directories of etcd
      file: { path: <%= item.path %>, state: directory, mode: <%= item.mode %> }
      loop: [{ path: /etc/tsplay-etcd, mode: '0700' }, { path: /var/lib/etcd, mode: '0700' }, { path: /opt/tsplay-etcd, mode: '0755' }]
      loop_control: { label: <%= item.path %> }

    - include_tasks: install.yaml
      when: "!kubeadm_etcd_look.stdout_lines.includes('staged ' + kubeadm_etcd_release)"

    - name: Install the wrapper of etcdctl
      copy: { src: etcdctl.sh, dest: /opt/tsplay-etcd/etcdctl, mode: '0755' }

    - name: Write the next unit of etcd
      copy: { content: <%= kubeadm_etcd_wanted.unit %>, dest: /etc/tsplay-etcd/wanted.service, mode: '0644', diff_mask: ['[:secrets:]'] }

- include_tasks: sign.yaml
  when: kubeadm_etcd_plan.certified.length > 0
