argument_specs:
  main:
    short_description: Reads the folder in S3 that k3s uploads its snapshots to. It has no main tasks.
    options: {}
