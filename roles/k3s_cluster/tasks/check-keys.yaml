# In check mode, the binary of a new release has not been downloaded, so nothing is checked.
- name: Check that k3s supports the new settings
  k3s_key_check:
    binaries: "<%= [k3s_release_path, ...(facts.k3s.installed === k3s_release ? [k3s_binary_path] : [])] %>"
    role: "<%= kube_is_server ? 'server' : 'agent' %>"
    keys: <%= k3s_new_keys %>
  register: k3s_checked_keys
