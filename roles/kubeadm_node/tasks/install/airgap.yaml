# Fills airgap_dir. It contacts no host.
- include_role: { name: kube_cluster, tasks_from: download }
  vars: { kube_downloads: "<%= kubeadmDownloads(kubeadm_mirror, kubeadm_release, kubeadm_airgap_dir, kube_architectures) %>" }

- name: Ask kubeadm for its images
  inspect:
    src: list-images.sh
    argv: <%= [kubeadm_release, kubeadm_image_repository, ...kube_architectures.map(arch => `${kubeadm_airgap_dir}/${arch}/kubeadm`)] %>
  delegate_to: localhost
  become: false
  register: kubeadm_own_images

- name: List the images of Kubernetes
  set_summary: { title: Kubernetes images to mirror, lines: <%= kubeadm_own_images.stdout_lines %> }
