# Runs those steps of the plan whose action is in kubeadm_etcd_actions. Each ends on all its hosts before the next begins.
- include_tasks: step.yaml
  loop: <%= kubeadm_etcd_plan.steps.filter(step => kubeadm_etcd_actions.includes(step.action)) %>
  loop_control: { loop_var: kubeadm_etcd_step, label: <%= kubeadm_etcd_step.action %> }
