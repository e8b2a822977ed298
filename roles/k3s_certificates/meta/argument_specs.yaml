argument_specs:
  main:
    short_description: Shows when the certificates of k3s expire, and replaces them and the CAs.
    options:
      min_days: { type: int, default: 0, description: Fail if a certificate expires within this number of days. }
      all: { type: bool, default: false, context: { distribution: any }, description: 'Show every certificate. By default, the table has the first certificate and the first CA of each host to expire, and all that expire within min_days.' }
      ca_dir: { type: path, description: 'Directory on your machine with new CAs, with the same file names as in server/tls. The files can also be in its subdirectory tls, where the scripts of k3s create them.' }
      service_account_key: { type: bool, default: false, description: Create a new signing key for service account tokens. Existing tokens of pods stay valid. }
      force: { type: bool, default: false, context: { distribution: any }, description: Install CAs that are not signed by the current root CA. }
      confirm: { type: raw, context: { types: [str], distribution: any }, description: 'The name of the cluster: required if new CAs disconnect all nodes at once.' }
      k3s_stop_timeout: { type: int, default: 120, description: 'Time limit for stopping the service, in seconds. systemd kills a hung k3s after 90.' }
      k3s_start_timeout: { type: int, default: 600, description: 'Time limit for starting the service, in seconds.' }
