- name: Read the Secret with the settings of S3
  kube_list: { resource: secrets, namespace: kube-system, name: <%= k3s_bucket_secret_name %>, required: false, kubectl: <%= k3s_kubectl %>, timeout: <%= k3s_bucket_timeout %> }
  delegate_to: <%= kube_answering[0] ?? inventory_hostname %>
  no_log: true
  when: k3s_bucket_secret_name !== null && kube_answering.length > 0
  register: k3s_bucket_secret
