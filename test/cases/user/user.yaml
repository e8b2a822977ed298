- name: creates a user with a UID, groups, shell, home and comment
  needs: systemd
  watch: cat /etc/passwd /etc/shadow /etc/group; ls -a /home
  cleanup: 'userdel -r case-u 2>/dev/null || :'
  args: { name: case-u, uid: 4501, groups: [adm, games], shell: /bin/sh, home: $DIR/home, comment: "it's $(id)" }
  expect: { result: { uid: 4501, home: $DIR/home, shell: /bin/sh } }
  verify: test "$(getent passwd case-u)" = "case-u:x:4501:4501:it's \$(id):$DIR/home:/bin/sh" && id -nG case-u | grep -q 'adm games'
- name: appends groups
  needs: systemd
  setup: useradd -G adm case-u
  watch: cat /etc/group
  cleanup: userdel case-u
  args: { name: case-u, groups: games, append: true }
  expect: {}
  verify: test "$(id -nG case-u)" = 'case-u adm games'
- name: replaces groups
  needs: systemd
  setup: useradd -G adm case-u
  cleanup: userdel case-u
  args: { name: case-u, groups: games }
  expect: {}
  verify: test "$(id -nG case-u)" = 'case-u games'
- name: removes a user and the home directory
  needs: systemd
  setup: useradd -m case-u
  watch: cat /etc/passwd; ls -a /home
  args: { name: case-u, state: absent, remove: true }
  expect: { result: { state: absent } }
  verify: test ! -e /home/case-u && ! id case-u 2>/dev/null
- name: changes nothing if the user is already absent
  needs: root
  args: { name: case-none, state: absent }
  expect: { change: none }
- name: creates a user without showing the password hash
  needs: systemd
  watch: cat /etc/passwd /etc/shadow
  cleanup: 'userdel -r case-u 2>/dev/null || :'
  args: { name: case-u, password: "$6$salt$a/b.c" }
  expect: { change: [create user case-u] }
  verify: |
    test "$(getent shadow case-u | cut -d : -f 2)" = '$6$salt$a/b.c'
- name: changes the password
  needs: systemd
  setup: |
    useradd -m case-u; echo 'case-u:$6$salt$old' | chpasswd -e
  watch: cat /etc/shadow
  cleanup: userdel -r case-u 2>/dev/null
  args: { name: case-u, password: "!" }
  expect: { change: [password of case-u] }
  verify: |
    test "$(getent shadow case-u | cut -d : -f 2)" = '!'
- name: keeps an existing password with on_create
  needs: systemd
  setup: useradd case-u
  cleanup: userdel case-u
  args: { name: case-u, password: "$6$salt$a", update_password: on_create, create_home: false }
  expect: { change: none }
- name: moves the home directory
  needs: systemd
  setup: useradd -m case-u; touch /home/case-u/mine
  cleanup: userdel -r case-u 2>/dev/null
  args: { name: case-u, home: $DIR/home, move_home: true }
  expect: { change: [home /home/case-u → $DIR/home of case-u, move what is in it] }
  verify: test -e home/mine && test ! -e /home/case-u
- name: rejects a plaintext password
  args: { name: case-u, password: s3cret }
  expect: { error: must be a hash }
- name: sets expiry and password aging, and locks the password
  needs: systemd
  setup: |
    useradd case-u; echo 'case-u:$6$salt$old' | chpasswd -e
  watch: cat /etc/shadow
  cleanup: userdel case-u
  args: { name: case-u, expires: 1893456000, password_lock: true, password_expire_max: 90, password_expire_min: 1, password_expire_warn: 9 }
  expect: {}
  verify: |
    getent shadow case-u | grep -q '^case-u:!$6$salt$old:[0-9]*:1:90:9::21915:$'
- name: clears the expiry and unlocks the password
  needs: systemd
  setup: |
    useradd -e 2030-01-01 case-u; echo 'case-u:!$6$salt$old' | chpasswd -e
  watch: cat /etc/shadow
  cleanup: userdel case-u
  args: { name: case-u, expires: -1, password_lock: false }
  expect: { change: [case-u expires never, unlock the password of case-u] }
  verify: |
    getent shadow case-u | grep -q '^case-u:$6$salt$old:.*:::$'
- name: creates a user with a locked password
  needs: systemd
  watch: cat /etc/shadow
  cleanup: userdel -r case-u 2>/dev/null
  args: { name: case-u, password: "$6$salt$a", password_lock: true }
  expect: { change: [create user case-u] }
  verify: |
    getent shadow case-u | grep -q '^case-u:!$6$salt$a:'
- name: creates the home from a custom skeleton
  needs: systemd
  setup: mkdir skel; touch skel/mine
  watch: ls /home
  cleanup: userdel -r case-u 2>/dev/null
  args: { name: case-u, skeleton: $DIR/skel, umask: "077", uid: 5, non_unique: true }
  expect: { result: { uid: 5 } }
  verify: test -e /home/case-u/mine && test "$(stat -c %a /home/case-u)" = 700
- name: creates a user without useradd
  needs: root
  shells: [busybox]
  setup: "echo case-g:x:4601: >> /etc/group"
  watch: cat /etc/passwd /etc/shadow /etc/group; ls -a /home
  cleanup: |
    for f in passwd shadow group; do sed -i '/^case-/d' /etc/$f; done; sed -i '1s/:case-u$/:/' /etc/group; rm -rf /home/case-u
  args: { name: case-u, uid: 4601, group: case-g, groups: [root], comment: "it's $(id) \\ é", password: "$6$salt$a/b", expires: 1893456000 }
  expect: { result: { uid: 4601, home: /home/case-u, shell: /bin/sh, group: case-g } }
  verify: |
    grep -qxF "case-u:x:4601:4601:it's \$(id) \\ é:/home/case-u:/bin/sh" /etc/passwd
    grep -q '^case-u:$6$salt$a/b:[0-9]*:0:99999:7::21915:$' /etc/shadow
    grep -qx 'root:x:0:case-u' /etc/group
    test "$(stat -c '%u %g %a' /home/case-u /etc/shadow)" = "$(printf '4601 4601 755\n%s' "$(stat -c '%u %g %a' /etc/shadow)")"
    test "$(ls -A /etc | grep -c 'passwd\|shadow\|group')" = 3
- name: changes UID, home, shell and groups without usermod
  needs: root
  shells: [busybox]
  setup: |
    printf '%s\n' case-u:x:4601: case-g:x:4602:case-u case-h:x:4603: >> /etc/group
    echo case-u:x:4601:4601::/home/case-u:/bin/sh >> /etc/passwd; echo 'case-u:$6$x:19000:0:99999:7:::' >> /etc/shadow
    mkdir -p /home/case-u; touch /home/case-u/mine; chown -R 4601:4601 /home/case-u
  watch: cat /etc/passwd /etc/shadow /etc/group; ls -a /home
  cleanup: for f in passwd shadow group; do sed -i '/^case-/d' /etc/$f; done; rm -rf /home/case-*
  args: { name: case-u, uid: 4605, home: /home/case-v, move_home: true, shell: /bin/ash, groups: [case-h], password_lock: true, password_expire_max: 90 }
  expect: { result: { uid: 4605, home: /home/case-v } }
  verify: |
    grep -qx 'case-u:x:4605:4601::/home/case-v:/bin/ash' /etc/passwd
    grep -qx 'case-h:x:4603:case-u' /etc/group && grep -qx 'case-g:x:4602:' /etc/group
    grep -qx 'case-u:!$6$x:19000:0:90:7:::' /etc/shadow
    test "$(stat -c %u /home/case-v/mine)" = 4605 && test ! -e /home/case-u
- name: removes a user without userdel
  needs: root
  shells: [busybox]
  setup: |
    printf '%s\n' case-u:x:4601: case-g:x:4602:case-u >> /etc/group
    echo case-u:x:4601:4601::/home/case-u:/bin/sh >> /etc/passwd; echo 'case-u:!:19000:0:99999:7:::' >> /etc/shadow
    mkdir -p /home/case-u; chown 4601 /home/case-u
  watch: cat /etc/passwd /etc/shadow /etc/group; ls -a /home
  cleanup: sed -i '/^case-/d' /etc/group
  args: { name: case-u, state: absent, remove: true }
  expect: { result: { state: absent } }
  verify: "! grep case-u /etc/passwd /etc/shadow /etc/group && test ! -e /home/case-u"
- name: rejects a duplicate UID without useradd
  needs: root
  shells: [busybox]
  watch: cat /etc/passwd
  args: { name: case-u, uid: 0 }
  expect: { error: the id 0 is taken in /etc/passwd }
- name: creates the missing home of an existing user
  needs: root
  shells: [dash, bash]
  setup: useradd -M -s /bin/sh tsplay-homeless; touch /etc/skel/.tsplay-skel
  watch: ls -ld /home/tsplay-homeless 2>&1 || true
  args: { name: tsplay-homeless }
  expect: { change: [create /home/tsplay-homeless/] }
  verify: test "$(stat -c %U /home/tsplay-homeless/.tsplay-skel)" = tsplay-homeless
  cleanup: userdel -r tsplay-homeless; rm -f /etc/skel/.tsplay-skel
- name: generates an SSH key
  needs: systemd
  watch: cat /etc/passwd; ls -aR /home
  cleanup: 'userdel -r case-u 2>/dev/null || :'
  args: { name: case-u, generate_ssh_key: true, ssh_key_type: ed25519, ssh_key_passphrase: "it's $(id)", ssh_key_comment: a b }
  expect: { change: [create user case-u, generate an SSH key for case-u], result: { ssh_key_file: /home/case-u/.ssh/id_ed25519 } }
  verify: |
    cd /home/case-u/.ssh
    test "$(stat -c '%U %a' . id_ed25519 id_ed25519.pub)" = "$(printf 'case-u 700\ncase-u 600\ncase-u 644')"
    ssh-keygen -y -P "it's \$(id)" -f id_ed25519 | cmp - id_ed25519.pub
- name: keeps an existing SSH key
  needs: systemd
  setup: useradd -m case-u; mkdir /home/case-u/keys; echo mine > /home/case-u/keys/one
  cleanup: 'userdel -r case-u 2>/dev/null || :'
  args: { name: case-u, generate_ssh_key: true, ssh_key_file: keys/one }
  expect: { change: none, result: { ssh_key_file: /home/case-u/keys/one } }
- name: handles a primary group without a name
  needs: systemd
  setup: useradd -M -N case-u; sed -i 's/^\(case-u:x:[0-9]*\):[0-9]*/\1:4499/' /etc/passwd
  cleanup: userdel case-u
  args: { name: case-u, group: 4499, comment: new }
  expect: { result: { comment: new, group: "4499" } }
- name: picks a UID from a range for a user named like an existing group
  needs: systemd
  setup: groupadd case-u
  cleanup: 'userdel case-u; groupdel case-u || :'
  args: { name: case-u, create_home: false, uid_min: 4410, uid_max: 4419 }
  expect: { result: { uid: 4410 } }
- name: accepts group IDs and the primary group in groups
  needs: systemd
  setup: groupadd -g 4420 case-g; useradd -M -G case-g case-u
  cleanup: userdel case-u; groupdel case-g
  args: { name: case-u, groups: [4420, case-u] }
  expect: { change: none }
- name: keeps a public key that has no private key
  needs: systemd
  setup: useradd -m case-u; echo mine > /home/case-u/one.pub
  cleanup: 'userdel -r case-u 2>/dev/null || :'
  args: { name: case-u, generate_ssh_key: true, ssh_key_file: one }
  expect: { change: none }
- name: keeps the SSH key in an existing home when creating a user
  needs: systemd
  setup: mkdir -p /home/case-u/.ssh; echo mine > /home/case-u/.ssh/id_rsa
  cleanup: userdel case-u; rm -r /home/case-u
  args: { name: case-u, generate_ssh_key: true }
  expect: {}
  verify: test "$(cat /home/case-u/.ssh/id_rsa)" = mine
