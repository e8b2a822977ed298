argument_specs:
  main:
    short_description: Runs Kubernetes' node conformance test on a host outside a cluster.
    options:
      conformance_image: { type: str, default: 'registry.k8s.io/node-test:0.2', description: The image of the test. }
      conformance_focus: { type: str, description: 'Run only the tests that match this regular expression. Default: that of the image.' }
      conformance_skip: { type: str, description: 'Skip the tests that match this regular expression. Default: that of the image.' }
      conformance_args: { type: str, default: '', no_log: true, description: 'Arguments of the test binary, such as --bearer-token.' }
      conformance_results: { type: path, default: conformance, description: 'The directory for results on your machine.' }
      conformance_timeout: { type: int, default: 3600, description: 'Time limit of the test, in seconds.' }
