# The branch that `git` leaves a clone on.
# Needs: git
- hosts: all
  gather_facts: false
  tasks:
    - shell: |
        cd {{ dir }} && git init -q -b main up && cd up && git config user.name test && git config user.email test@example.org
        git commit -q --allow-empty -m one && git branch twin && git tag first
        git checkout -q -b stable && git commit -q --allow-empty -m two && git checkout -q main
        for clone in a b c d e; do git clone -q file://{{ dir }}/up ../$clone; done
        git -C ../a checkout -q stable && git -C ../e checkout -q --detach origin/stable
        git checkout -q stable && git commit -q --allow-empty -m three
    - git: { repo: "file://{{ dir }}/up", dest: "{{ dir }}/{{ item.0 }}", version: "{{ item.1 | default(omit) }}" }
      loop: &clones [[a], [b, twin], [c], [d, first], [e]]
    - git: { repo: "file://{{ dir }}/up", dest: "{{ dir }}/{{ item.0 }}", version: "{{ item.1 | default(omit) }}" }
      loop: *clones
      register: again
    - shell: for clone in a b c d e; do cd {{ dir }}/$clone && echo "$(git branch --show-current):$(git log -1 --format=%s)"; done
      register: heads
    - assert:
        that: ["heads.stdout_lines == ['stable:three', 'twin:one', 'main:one', ':one', 'main:one']", again is not changed]
        fail_msg: "{{ heads.stdout_lines }}"
