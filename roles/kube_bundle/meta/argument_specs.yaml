argument_specs:
  main:
    short_description: Writes an archive for a bug report.
    options:
      bundle: { type: path, description: 'The archive (.tar.gz) to write on your machine.' }
