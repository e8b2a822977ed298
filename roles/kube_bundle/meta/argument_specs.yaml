argument_specs:
  main:
    short_description: Writes an archive for a bug report, with the status, and the settings and logs of each host.
    options:
      bundle: { type: path, description: 'The archive (.tar.gz) to write on your machine.' }
