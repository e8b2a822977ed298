# Ansible and tsplay run this; both must write the same results.json.
- hosts: one
  gather_facts: false
  collections: [community.general]
  vars:
    word: "{{ 'a' | surround('(', ')') }}"
  module_defaults:
    note: { text: by default }
    group/acme.tools.echoes: { word: of the group }
  tasks:
    - note: { path: "{{ out }}/note" }
      environment: { NOTE_COLOUR: green }
      register: noted
    - note: { path: "{{ out }}/note", text: 8.0, then: warn }
      check_mode: true
      register: predicted
    - note: { path: "{{ out }}/note", then: fail }
      ignore_errors: true
      register: failure
    - community.general.archive: { path: "{{ out }}/note", dest: "{{ out }}/note.gz", mode: "0600" }
      register: archived
    - sudoers: { name: ops, user: ops, commands: ALL, sudoers_path: "{{ out }}", validation: absent }
      register: sudoers
    - action: read_csv path={{ playbook_dir }}/table.csv
      register: table
    - community.crypto.openssl_privatekey: { path: "{{ out }}/key.pem", type: Ed25519 }
      register: key
    - lineinfile: { path: "{{ out }}/note", line: second, attributes: "{{ omit }}" }
      register: line
    - acme.tools.echo:
      register: echoed
    - import_role: { name: greeter }
    - greet: { name: nobody }
      check_mode: true
      register: not_greeted
    - set_fact: { looped: "{{ looped | default([]) + [item] }}" }
      with_doubled: [word, zone]
    - copy:
        dest: "{{ out }}/results.json"
        content: "{{ results | to_json }}"
      vars:
        results:
          library: ["{{ noted }}", "{{ predicted }}", "{{ failure.msg }}", "{{ failure.reason }}", "{{ failure is failed }}"]
          facts: ["{{ note_length }}", "{{ ansible_facts.note_length }}", "{{ hostvars.one.note_length }}", "{{ note_template }}"]
          archive: ["{{ archived.changed }}", "{{ archived.dest_state }}", "{{ archived.mode }}"]
          sudoers: ["{{ sudoers }}", "{{ lookup('file', out + '/ops') }}"]
          table: "{{ table }}"
          key: ["{{ key.changed }}", "{{ key.type }}", "{{ key_info.public_key_fingerprints.sha256 == key.fingerprint.sha256 }}"]
          argument: ["{{ line.msg }}", "{{ lookup('file', out + '/note') }}"]
          group: "{{ echoed.word }}"
          role: ["{{ greeted }}", "{{ not_greeted is skipped }}"]
          filters:
            - "{{ ['a', 'b'] | map('surround', '<', right='!') }}"
            - "{{ 'size' | braces }}"
            - "float {{ ('size' | braces).float }}"
            - "{{ ('size' | braces).text | surround('<') }}"
            - "{{ '1h 2m' | community.general.to_seconds }}"
            - "{{ nothing | surround('<') | default('undefined') }}"
          tests: ["{{ 'otto' is palindrome }}", "{{ ['otto', 'anne'] | select('palindrome') }}"]
          lookups: ["{{ lookup('doubled', 'word', times=3) }}", "{{ looped }}"]
          inventory: ["{{ groups.large }}", "{{ groups.zone_north }}", "{{ double }}", "{{ loud }}", "{{ label }}", "{{ rack }}"]
