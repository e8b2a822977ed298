argument_specs:
  main:
    short_description: Changes the token of the servers, and takes it from agents.
    options:
      new_token: { type: str, no_log: true, description: 'The new token: 16 or more letters, digits, dots, dashes and underscores. Default: k3s generates one.' }
      new_token_file: { type: path, description: File on your machine that contains the new token. }
      save_token: { type: path, description: File on your machine to save the new token in. }
