enable: false
rotate: false
k3s_encryption_timeout: <%= 600 * cluster_timeout_factor %>
k3s_encryption_pass: 1

# A placeholder that the role overwrites during the run.
k3s_encryption_plan: { steps: [] }

new_token: null
new_token_file: null
save_token: null
