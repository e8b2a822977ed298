argument_specs:
  main:
    short_description: Changes the token of k3s, and the encryption of Secrets.
    options: {}
  encryption:
    short_description: Shows whether Secrets are encrypted in the datastore, enables encryption, and rotates the key.
    options:
      enable: { type: bool, default: false, description: 'Enable encryption, and encrypt all Secrets.' }
      rotate: { type: bool, default: false, context: { distribution: any }, description: Create a new key and encrypt all Secrets with it. }
      k3s_encryption_timeout: { type: int, default: 600, description: 'Time limit for encrypting all Secrets, in seconds.' }
      k3s_encryption_pass: { type: int, default: 1, description: Set by the playbook. The number of the current step. }
  token:
    short_description: Changes the token of the servers, and takes it from agents.
    options:
      new_token: { type: str, no_log: true, description: 'The new token: 16 or more letters, digits, dots, dashes and underscores. Default: k3s generates one.' }
      new_token_file: { type: path, description: File on your machine that contains the new token. }
      save_token: { type: path, description: File on your machine to save the new token in. }
