argument_specs:
  main:
    short_description: Reads the volumes of a cluster, and the nodes that have their data. Changes nothing.
    options:
      discard_volumes: { type: bool, description: 'Remove or replace a node although its volumes are lost. Default: false.' }
