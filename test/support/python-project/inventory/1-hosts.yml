all:
  vars: { ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}" }
  hosts:
    one: { zone: north, size: 2, label: "{{ zone }}-label" }
    two: { zone: south, size: 8, label: plain }
