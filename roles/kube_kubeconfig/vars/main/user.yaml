# k3s_person is the request, from tasks/user/options.yaml.
k3s_person_context: <%= vars.k3s_person.user %>@<%= cluster_context %>
# The certificate as base64-encoded PEM. Null in check mode if a new one would be requested.
k3s_person_certificate: <%= vars.k3s_person_key.credentials?.['client-certificate-data'] ?? vars.kube_person_signed.certificate ?? vars.k3s_person_signed.certificate ?? null %>
kube_signs_person: <%= kube_distribution === 'kubeadm' && vars.kubeadm_has_external_ca %>
k3s_person_scope: "<%= vars.k3s_person.namespace === null ? '' : ' in ' + vars.k3s_person.namespace %>"
k3s_person_validity: >-
  <%= vars.k3s_person_plan.valid_until === null ? 'No certificate is recorded' : 'The certificate stays valid until ' + vars.k3s_person_plan.valid_until %>
