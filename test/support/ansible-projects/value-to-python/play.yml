- hosts: all
  gather_facts: false
  tasks:
    - ansible.builtin.stat: { path: /etc/passwd, checksum_algorithm: sha224 }
      register: r
    - assert: { that: r.stat.checksum | length == 56 }
    # Only Ansible has this scheme, and it needs passlib or libxcrypt for it.
    - set_fact: { hash: "{{ 'secret' | password_hash('md5', 'saltsalt') }}" }
      register: hashed
      ignore_errors: true
    - assert: { that: "'passlib' in hashed.msg if hashed is failed else hash.startswith('$1$')" }
