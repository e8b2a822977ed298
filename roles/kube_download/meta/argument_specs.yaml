argument_specs:
  main:
    short_description: Downloads files to the controller, and verifies them. Its options are those of download.yaml.
    options: {}
