argument_specs:
  main:
    short_description: Downloads files to your machine, and verifies them. Its options are those of download.yaml.
    options: {}
