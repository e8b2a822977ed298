# Runs the node conformance test of Kubernetes on hosts that are not in a cluster, fetches its results, and cleans up.
#   tsplay -i node.example.com, conformance.yaml -e conformance_image=node-test:v1.34 -e conformance_focus=MirrorPod
# The hosts need Docker, crictl and a kubelet for the test: see roles/node_conformance/README.md.
# yaml-language-server: $schema=.schemas/playbook.schema.json
- name: Test the hosts as nodes
  hosts: all
  become: true
  gather_facts: false
  roles: [node_conformance]
