# Runs on a server that begins to prune a folder in S3. A cluster that is about to be created again has no snapshots of its own.
- name: Read what the cluster knows about its uploads
  delegate_to: <%= kube_answering[0] %>
  when: k3s_found_datastore !== null && kube_answering.length > 0
  block:
    - name: Read the ID of the cluster
      kube_list: { resource: namespaces, name: kube-system, required: true, kubectl: <%= k3s_kubectl %>, timeout: <%= k3s_bucket_timeout %> }
      register: k3s_cluster_id

    - import_tasks: secret.yaml

- name: List the snapshots of other clusters in S3
  k3s_bucket_list:
    settings: <%= k3s_bucket_settings %>
    timeout: <%= k3s_bucket_timeout %>
    prefix: <%= k3sPrunedPrefix(k3s_server_settings) ?? '' %>
    except_cluster: <%= k3s_cluster_id.namespaces?.[0]?.metadata.uid ?? '' %>
  no_log: true
  register: k3s_bucket_listing

- name: Check that the cluster prunes no snapshots of another
  k3s_bucket_check:
    settings: <%= k3s_server_settings %>
    objects: <%= k3s_bucket_listing.objects %>
    problem: <%= k3s_bucket_listing.problem %>
    discard_snapshots: <%= vars.discard_snapshots ?? false %>
