# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Runs the node conformance test of Kubernetes.
    The hosts must not be in a cluster.
    It fetches the results and cleans up. The hosts need Docker, crictl and a kubelet: see docs/hosts.md.
  tsplay_version: 0.10.0-dev
  listed: { Single steps and special clusters: 55 }
  examples:
    - tsplay conformance --limit new-host --test-image node-test:v1.37
  options:
    conformance_image: { type: str, flag: test-image, value: IMAGE, description: the image of the test }
    conformance_focus: { type: str, flag: focus, value: REGEX, description: run only the tests that match }
    conformance_skip: { type: str, flag: skip-tests, value: REGEX, description: skip the tests that match }
    conformance_results: { type: path, flag: results, value: DIR, description: directory for the results (conformance) }

- name: Run the node conformance test
  hosts: all
  become: true
  gather_facts: false
  roles: [node_conformance]
