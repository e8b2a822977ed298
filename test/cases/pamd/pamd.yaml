- name: removes matching rules regardless of spacing and keeps the others
  setup: "printf '#%%PAM\\nsession    optional     pam_motd.so  motd=/run/x\\nsession optional pam_motd.so noupdate\\nsession  required   pam_limits.so\\n' > sshd"
  args: { name: sshd, path: $DIR, type: session, control: optional, module_path: pam_motd.so, state: absent }
  expect: { after: "#%PAM\nsession  required   pam_limits.so\n" }
- name: inserts a rule after another
  setup: "printf 'auth sufficient pam_rootok.so\\n# group\\n@include common-auth\\n' > su"
  args: { name: su, path: $DIR, type: auth, control: sufficient, module_path: pam_rootok.so, state: after, new_type: auth, new_control: required, new_module_path: pam_wheel.so, module_arguments: [use_uid, group=adm] }
  expect: { after: "auth sufficient pam_rootok.so\nauth       required pam_wheel.so use_uid group=adm\n# group\n@include common-auth\n" }
- name: recognizes an existing rule after a comment
  setup: "printf 'auth sufficient pam_rootok.so\\n# group\\nauth   required pam_wheel.so other\\n' > su"
  args: { name: su, path: $DIR, type: auth, control: sufficient, module_path: pam_rootok.so, state: after, new_type: auth, new_control: required, new_module_path: pam_wheel.so }
  expect: { change: none }
- name: inserts a rule before one with a bracketed control
  setup: "printf 'auth [success=2  default = ignore] pam_unix.so nullok\\n' > a"
  args: { name: a, path: $DIR, type: auth, control: "[success=2 default=ignore]", module_path: pam_unix.so, state: before, new_type: -auth, new_control: optional, new_module_path: pam_x.so }
  expect: { after: "-auth      optional pam_x.so\nauth [success=2  default = ignore] pam_unix.so nullok\n" }
- name: updates the control and the arguments
  setup: "printf 'password required pam_unix.so sha512\\n' > a"
  args: { name: a, path: $DIR, type: password, control: required, module_path: pam_unix.so, new_control: sufficient, module_arguments: "sha512,rounds=9" }
  expect: { after: "password   sufficient pam_unix.so sha512 rounds=9\n" }
- name: merges new arguments with existing ones
  setup: "printf 'password required pam_unix.so sha512 rounds=5 nullok\\n' > a"
  args: { name: a, path: $DIR, type: password, control: required, module_path: pam_unix.so, state: args_present, module_arguments: [shadow, rounds=9] }
  expect: { after: "password   required pam_unix.so sha512 rounds=9 nullok shadow\n" }
- name: removes arguments
  setup: "printf 'password required pam_unix.so sha512 nullok\\n' > a"
  args: { name: a, path: $DIR, type: password, control: required, module_path: pam_unix.so, state: args_absent, module_arguments: [nullok, none] }
  expect: { after: "password   required pam_unix.so sha512\n" }
- name: fails for an unknown service
  args: { name: none, path: $DIR, type: auth, control: required, module_path: pam_unix.so }
  expect: { error: the PAM service $DIR/none does not exist }
