- include_role: { name: kube_kubeconfig, tasks_from: read }
  vars: { kubeconfig: <%= k3s_person_file %> }

- name: Reuse the existing certificate, or generate a key
  set_fact: { k3s_person_key: "<%= k3sPersonKey(k3s_person, k3s_person_found.objects, fromYaml(k3s_kubeconfig_now.text ?? '') ?? {}, k3s_person_context) %>" }
  no_log: true

- name: Report that a certificate would be requested
  debug: { msg: "<%= k3s_person.user %> would get a new certificate" }
  changed_when: true
  when: k3s_person_key.key !== null && ansible_check_mode

- name: Sign a certificate on the controller
  when: k3s_person_key.key !== null && !ansible_check_mode && kube_signs_person
  block:
    - include_role: { name: kube_cluster, tasks_from: ca/compare }

    - name: Sign the certificate
      kube_person_certificate:
        source: { dir: '<%= hostvars[kube_servers[0]].cluster_ca_dir %>', base: "<%= vars.inventory_dir ?? '.' %>", layout: <%= kube_authorities %> }
        request: <%= k3s_person %>
        key: <%= k3s_person_key.key %>
      no_log: true
      register: kube_person_signed

# Only the request goes to the server. The key stays on the controller.
- name: Get a certificate
  when: k3s_person_key.key !== null && !ansible_check_mode && !kube_signs_person
  block:
    - name: Let the cluster sign a certificate
      kube_person_signing:
        request: <%= k3s_person %>
        key: <%= k3s_person_key.key %>
        wait: <%= cluster_api_timeout %>
        kubectl: <%= kube_kubectl %>
        timeout: <%= 30 * cluster_timeout_factor %>
      register: k3s_person_signed

    - name: Check that the certificate was issued
      assert:
        code: user-access
        that: k3s_person_signed.certificate !== null
        fail_msg: the cluster has not signed the request in time, so no access was given
        remedies: [{ text: Check kube-controller-manager, command: status }]
        quiet: true

- name: Store the certificate
  when: k3s_person_certificate !== null
  block:
    # Record the certificate before writing the key: revoking access needs the groups of every usable certificate.
    - name: Record the groups and the expiry of the certificate
      k8s_manifest: { definition: "<%= k3sPersonRecord(k3s_person, k3s_person_found.objects, k3s_person_certificate) %>", kubectl: <%= kube_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }

    - include_role: { name: kube_kubeconfig }
      vars:
        kubeconfig: <%= k3s_person_file %>
        k3s_kubeconfig_person:
          name: <%= k3s_person_context %>
          namespace: <%= k3s_person.namespace %>
          credentials: <%= k3s_person_key.credentials ?? k3sPersonCredentials(k3s_person, k3s_person_certificate, k3s_person_key.key) %>
