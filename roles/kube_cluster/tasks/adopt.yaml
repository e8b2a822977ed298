- name: Write the inventory
  copy:
    content: <%= kubeInventoryText({ kube_description, kube_login, kube_new_name, kube_installation, inventory_hostname, facts }) %>
    dest: <%= kube_inventory_file %>
    force: false
  delegate_to: localhost
  become: false

- name: Show the next steps
  set_summary:
    title: Inventory
    lines: <%= kubeInitSummary({ kube_description, kube_inventory_file }) %>
