enable: false
rotate: false
k3s_encryption_timeout: 600
k3s_encryption_pass: 1

# A placeholder that the role overwrites during the run.
k3s_encryption_plan: { steps: [] }
