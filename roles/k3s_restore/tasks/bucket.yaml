# k3s can list the snapshots in S3 only while a server is running, so query the bucket directly.
- name: Sign a request for the list of snapshots in S3
  k3s_s3_request: { settings: <%= k3s_s3_settings %> }
  no_log: true
  register: k3s_bucket_request

- name: Look for curl
  inspect: { script: command -v curl || true }
  register: k3s_bucket_client

- name: List the snapshots in S3 without k3s
  uri:
    url: <%= k3s_bucket_request.url %>
    return_content: true
    timeout: <%= 30 * cluster_timeout_factor %>
    validate_certs: <%= k3s_s3_settings['skip-ssl-verify'] !== true %>
  delegate_to: "<%= k3s_bucket_client.stdout === '' ? 'localhost' : inventory_hostname %>"
  become: false
  no_log: true
  failed_when: false
  when: k3s_bucket_request.url !== null && inventory_hostname === k3s_restore_servers[0]
  register: k3s_bucket_listing

- name: Warn that the S3 snapshots could not be listed
  debug:
    msg: >-
      the snapshots in S3 are not listed: <%= k3s_bucket_request.url === null ? 'the inventory has no bucket or keys for it' : k3s_bucket_error %>. You can still restore one by its name
  vars: { k3s_bucket_error: the bucket answered with <%= k3s_bucket_listing.status ?? 'nothing' %> }
  when: inventory_hostname === k3s_restore_servers[0] && k3s_bucket_listing.status !== 200
