# The editing modules read Python's regular expressions.
- hosts: all
  gather_facts: false
  vars:
    replaced:
      - { id: crlf-start, text: "a\r\nb\r\n", regexp: '^(.*)$', to: '#\1', result: "#a\r\n#b\r\n#" }
      - { id: crlf-end, text: "a=1\r\nb=2\r\n", regexp: '^a=.*$', to: a=9, result: "a=9\nb=2\r\n" }
      - { id: crlf-blank, text: "a\r\nb\r\n", regexp: '^\n', to: '', result: "a\r\nb\r\n" }
      - { id: to-crlf, text: "a\nb\n", regexp: '\n', to: '\r\n', result: "a\r\nb\r\n" }
      - { id: at-most, text: "  a\n", regexp: '^ {,4}a', to: b, result: "b\n" }
      - { id: bracket, text: "[main]\n", regexp: '\[[^]]+\]', to: '[x]', result: "[x]\n" }
      - { id: unicode, text: "city=Zürich\n", regexp: 'city=\w+', to: city=Bern, result: "city=Bern\n" }
      - { id: no-group, text: "port=22\n", regexp: '(port=)\d+', to: '\180', result: "port=22\n" }
      - { id: verbose, text: "A b\n", regexp: '(?x) (?i: a ) \s # comment', to: '', result: "b\n" }
    lines:
      - { id: line-space, text: "flag\n", regexp: '^flag\s', to: flag on, result: "flag on\n" }
      - { id: line-at-most, text: "#Port 22\n", regexp: '^#{,1}Port', to: Port 2222, result: "Port 2222\n" }
      - { id: line-bytes, text: "Zürich\n", regexp: '^(\w+)(.*)$', to: '\1é\2', backrefs: true, result: "Zéürich\n" }
      - { id: line-crlf, text: "a=1\r\n", regexp: '^a=(.*)$', to: 'b=\1', backrefs: true, result: "b=1\r\n" }
    block: { id: block, text: "a\nb\n", result: "a\nBEGIN\nx\nEND\nb\n" }
  tasks:
    - copy: { dest: "{{ dir }}/{{ item.id }}", content: "{{ item.text }}" }
      loop: "{{ replaced + lines + [block] }}"
    - replace: { path: "{{ dir }}/{{ item.id }}", regexp: "{{ item.regexp }}", replace: "{{ item.to }}" }
      loop: "{{ replaced }}"
      ignore_errors: true
      register: replacing
    - lineinfile: { path: "{{ dir }}/{{ item.id }}", regexp: "{{ item.regexp }}", line: "{{ item.to }}", backrefs: "{{ item.backrefs | default(false) }}" }
      loop: "{{ lines }}"
    - blockinfile: { path: "{{ dir }}/block", block: x, marker: "{mark}", insertafter: '^a\s' }
    - { slurp: { src: "{{ dir }}/{{ item.id }}" }, loop: "{{ replaced + lines + [block] }}", register: files }
    - { assert: { that: item.content | b64decode == item.item.result }, loop: "{{ files.results }}" }
    - assert: { that: "replacing.results | select('failed') | map(attribute='item.id') | list == ['no-group']" }
