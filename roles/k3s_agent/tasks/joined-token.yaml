# An agent that has already joined keeps its original token, because it now authenticates with its certificate.
- name: Read the token that the agent joined with
  slurp: { src: /etc/rancher/k3s/config.yaml }
  no_log: true
  failed_when: false
  register: k3s_agent_config
