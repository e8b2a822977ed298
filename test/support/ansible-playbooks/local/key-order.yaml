# Keys that look like numbers keep their order and type.
- hosts: all
  gather_facts: false
  vars:
    rules: { default: deny, "443": allow, "22": limit }
    ports: { 443: https, 80: http }
    text: "{% for k, v in rules.items() %}{{ k }}={{ v }} {% endfor %}"
  tasks:
    - set_fact: { copied: "{{ ports }}", nested: { inner: { 443: "{{ 1.0 }}", 80: x } } }
    - { debug: { msg: "{{ item.key }}" }, with_dict: "{{ ports }}", register: looped }
    - { debug: { msg: "{{ item.key }}" }, loop: "{{ rules | dict2items }}", register: ruled }
    - assert:
        that:
          - text == 'default=deny 443=allow 22=limit '
          - ports | dict2items | map(attribute='key') | list == [443, 80]
          - 80 in ports.keys() | list and ports | sort == [80, 443]
          - "{'20': 'a', '3': 'b'} | list == ['20', '3']"
          - copied | list == [443, 80] and nested.inner | list == [443, 80]
          - hostvars[inventory_hostname].copied | list == [443, 80]
          - looped.results | map(attribute='item.key') | list == [443, 80]
          - ruled.results | map(attribute='item.key') | list == ['default', '443', '22']
          - ports[80] == 'http' and '80' not in ports
          - "{80: 'http', 443: 'https'} | combine(ports) | list == [443, 80]"
