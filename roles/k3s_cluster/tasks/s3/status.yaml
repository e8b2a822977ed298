- name: Read the uploads to S3
  kube_list: { resource: etcdsnapshotfiles, label_selector: etcd.k3s.cattle.io/snapshot-storage-node=s3, required: false, kubectl: <%= k3s_kubectl %>, timeout: <%= k3s_bucket_timeout %> }
  delegate_to: <%= kube_answering[0] %>
  register: k3s_bucket_uploads

# Without it, k3s records no failure.
- name: Look for the Secret with the settings of S3
  kube_list: { resource: secrets, namespace: kube-system, name: <%= k3s_bucket_secret_name %>, fields: [], required: false, kubectl: <%= k3s_kubectl %>, timeout: <%= k3s_bucket_timeout %> }
  delegate_to: <%= kube_answering[0] %>
  when: k3s_bucket_secret_name !== null
  register: k3s_bucket_secret_found

- name: Store why the uploads fail
  set_fact:
    k3s_upload_failure: >-
      <%= k3s_bucket_secret_found.secrets?.length === 0 ? `the Secret kube-system/${k3s_bucket_secret_name} with the settings of S3 does not exist` : k3sUploadFailure(k3s_bucket_uploads.etcdsnapshotfiles ?? [], k3s_node_name) %>
