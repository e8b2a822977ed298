- name: Check that a version or channel is set
  assert:
    code: wrong-setting
    that: k3s_release !== null
    fail_msg: set k3s_version or k3s_channel, or airgap_dir with the files of a version

- import_tasks: downloader.yaml

- name: Download k3s
  get_url:
    url: <%= k3s_release_url %>/<%= k3s_binary_name %>
    checksum: sha256:<%= k3s_release_url %>/<%= k3s_checksums %>
    via: <%= k3s_downloader.stdout %>
    dest: <%= k3s_release_path %>
    mode: '0755'
    timeout: <%= 30 * cluster_timeout_factor %>
    validate: <%= k3s_validate_command %>
  environment: <%= extra_install_envs %>
  register: k3s_fetched
    # Retry a failed transfer, but not HTTP 401, 403 or 404, or a file that fails validation.
  until: "!k3s_fetched.failed || !/could not fetch/.test(k3s_fetched.msg) || / 40[134]\\b/.test(k3s_fetched.msg)"
  retries: <%= 2 * cluster_timeout_factor %>
  delay: 1

- name: Request a restart for the binary
  kube_restart_reason: { names: [the binary] }
  when: k3s_fetched.changed

- include_tasks: unpack.yaml
  when: k3s_unpacks_now
