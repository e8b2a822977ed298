- name: renders into a directory and drops the .ejs extension
  files: { config.yaml.ejs: "a: 1\n" }
  args: { src: config.yaml.ejs, dest: $DIR/, mode: "0600" }
  expect: { change: [create $DIR/config.yaml], after: "a: 1\n", result: { mode: "0600" } }
- name: shows a diff for a changed file
  files: { t: "a\nb\n" }
  setup: printf 'a\n' > t
  args: { src: t, dest: $DIR/t }
  expect: { change: [change $DIR/t], before: "a\n", after: "a\nb\n" }
- name: writes another encoding into a new directory
  files: { t: "€é" }
  args: { src: t, dest: $DIR/new/, output_encoding: windows-1252 }
  expect: { runs: [1, 3] }
  verify: test "$(od -An -tx1 new/t | tr -d ' ')" = 80e9
- name: fails for a character that the encoding lacks
  files: { t: "€" }
  args: { src: t, dest: $DIR/t, output_encoding: latin-1 }
  expect: { error: latin-1 lacks }
