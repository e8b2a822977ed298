argument_specs:
  main:
    short_description: Shows whether Secrets are encrypted in the datastore, enables encryption, and rotates the key.
    options:
      enable: { type: bool, default: false, description: 'Enable encryption, and encrypt all Secrets.' }
      rotate: { type: bool, default: false, context: { distribution: any }, description: Create a new key and encrypt all Secrets with it. }
      k3s_encryption_timeout: { type: int, default: 600, description: 'Time limit for encrypting all Secrets, in seconds.' }
      k3s_encryption_pass: { type: int, default: 1, description: Set by the playbook. The number of the current step. }
