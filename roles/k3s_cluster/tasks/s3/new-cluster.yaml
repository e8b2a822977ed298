- name: List the folder of the new cluster in S3
  k3s_bucket_list: { settings: <%= k3s_bucket_settings %>, timeout: <%= k3s_bucket_timeout %> }
  no_log: true
  register: k3s_bucket_listing

- name: Check that the new cluster prunes no snapshots of another
  k3s_bucket_check:
    settings: <%= k3s_server_settings %>
    objects: <%= k3s_bucket_listing.objects %>
    problem: <%= k3s_bucket_listing.problem %>
    discard_snapshots: <%= vars.discard_snapshots ?? false %>
