- name: creates a file with sorted options
  args: { name: lab, description: "Lab's $(id)", baseurl: [file:///a, file:///b], gpgcheck: true, enabled: no, priority: 5, reposdir: $DIR }
  expect:
    change: [create $DIR/lab.repo]
    after: "[lab]\nbaseurl = file:///a\n    file:///b\nenabled = 0\ngpgcheck = 1\nname = Lab's $(id)\npriority = 5\n"
- name: keeps other sections
  setup: printf '[a]\nname=a\n\n[lab]\nname=old\nbaseurl=x\n\n[z]\nname=z\n' > x.repo
  args: { name: lab, description: new, baseurl: file:///a, file: x, reposdir: $DIR }
  expect: { after: "[a]\nname=a\n\n[lab]\nbaseurl = file:///a\nenabled = 1\nname = new\n\n[z]\nname=z\n" }
- name: removes a section
  setup: printf '[a]\nname=a\n\n[lab]\nname=old\n' > x.repo
  args: { name: lab, state: absent, file: x, reposdir: $DIR }
  expect: { after: "[a]\nname=a\n\n" }
- name: removes the file together with its last section
  setup: printf '# x\n[lab]\nname=old\n' > lab.repo
  args: { name: lab, state: absent, reposdir: $DIR }
  expect: { change: [remove $DIR/lab.repo] }
  verify: test ! -e lab.repo
- name: changes nothing if the repository is already absent
  args: { name: lab, state: absent, reposdir: $DIR }
  expect: { change: none }
