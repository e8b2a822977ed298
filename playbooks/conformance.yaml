# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Runs the node conformance test of Kubernetes.
    The hosts must not be in a cluster.
    It fetches the results and cleans up. The hosts need Docker, crictl and a kubelet: see roles/node_conformance/README.md.
  options:
    conformance_image: the image of the test
    conformance_focus: run only the tests that match this regular expression
    conformance_skip: skip the tests that match this regular expression
    conformance_results: directory for the results (conformance)

- name: Run the node conformance test
  hosts: all
  become: true
  gather_facts: false
  roles: [node_conformance]
