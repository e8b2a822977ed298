- name: Choose the test image
  set_fact: { kube_test_image: 'docker.io/library/busybox:1.37.0' }
