argument_specs:
  main:
    short_description: Shows the state of the cluster, and how it differs from the inventory.
    options:
      status_file: { type: path, description: 'File on your machine to write the status to, as JSON.' }
      strict: { type: bool, default: false, description: Fail if there is a problem. }
      min_days: { type: int, default: 30, description: Report certificates that expire within this number of days. }
