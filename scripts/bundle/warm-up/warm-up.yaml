# Run by keep-code.ts to fill the V8 code cache. Exercises each code path of a typical run once.
- hosts: here:there
  vars: { folder: "<%= playbook_dir %>/made-<%= inventory_hostname %>", words: [one, two] }
  tasks:
    - file: { path: "<%= folder %>", state: directory, mode: '0755' }
    - copy: { dest: "<%= folder %>/text", content: "<%= words.join(' ') %>", mode: '0644' }
      notify: told
    - copy: { dest: "<%= folder %>/text", content: "<%= words.join(' ') %>", mode: '0644' }
    - lineinfile: { path: "<%= folder %>/lines", line: "<%= item %>", create: true, mode: '0644' }
      loop: <%= words %>
    - template: { src: warm-up.ejs, dest: "<%= folder %>/template", mode: '0644' }
    - command: echo <%= words[0] %>
      register: said
      changed_when: said.stdout === 'two'
    - stat: { path: "<%= folder %>/text" }
      register: looked
    - assert: { that: [looked.stat.exists, "said.rc === 0"], quiet: true }
    - set_fact: { known: "<%= facts.os.family ?? 'none' %>" }
    - debug: { msg: "<%= known %>" }
    - block:
        - fail: { msg: meant }
      rescue:
        - shell: "exit 0"
          changed_when: false
      always:
        - debug: { var: known }
    - include_tasks: warm-up-tasks.yaml
      when: words.length === 2
    - file: { path: "<%= folder %>", state: absent }
  handlers:
    - name: told
      debug: { msg: told }

- hosts: nowhere
  gather_facts: false
  ignore_unreachable: true
  tasks: [{ ping: {} }]
