- import_role: { name: kube_rolling }
  vars:
    kube_change: { action: restart, stops: service }
    kube_apply: { role: k3s_power, tasks: restart }
    kube_since: <%= k3s_started.began ?? null %>

- import_tasks: remember.yaml
