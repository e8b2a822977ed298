- greet: name=role
  register: greeted
- openssl_privatekey_info: { path: "{{ out }}/key.pem" }
  register: key_info
