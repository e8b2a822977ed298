- name: List the kubeadm images
  command: { argv: ['<%= kubeadm_paths.bin %>/kubeadm', config, images, list, --config=/etc/kubernetes/tsplay/init.yaml] }
  changed_when: false
  register: kubeadm_images

- name: Check that the etcd version change is supported
  assert:
    code: version-skew
    that: kubeadm_etcd_problem === null
    fail_msg: <%= kubeadm_etcd_problem ?? '' %>. No node was changed
    quiet: true
  vars:
    kubeadm_etcd_problem: <%= kubeadmEtcdProblem(kubeadm_plan.answer?.members ?? [], kubeadm_images.stdout_lines) %>
