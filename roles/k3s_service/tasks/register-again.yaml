# The new Node may get another subnet, and the bridge and the pods would keep addresses of the former one.
# A running agent could also get a new certificate, and be restarted before it has its node.
- name: Stop k3s, and remove the network of the former node
  when: k3s_due.start === 'restart' || (k3s_due.start === 'start' && !(kube_is_server && facts.k3s.service === 'activating'))
  block:
    - include_role: { name: k3s_power, tasks_from: stopped }
      vars: { kill: true, k3s_unit: <%= facts.k3s.unit %>, tsplay_topic: means }

    - import_tasks: drop-subnet.yaml

- include_tasks: drop-certificate.yaml
  when: facts.k3s.role === 'agent'
