- name: generates parameters
  shells: [dash, bash]
  args: { path: $DIR/dh.pem, size: 512, mode: "0600" }
  expect: { change: [generate $DIR/dh.pem (512 bits)] }
  verify: test "$(stat -c %a dh.pem)" = 600 && grep -q 'BEGIN DH PARAMETERS' dh.pem && test "$(ls -A)" = dh.pem
- name: regenerates parameters of another size
  shells: [dash, bash]
  setup: openssl dhparam -out dh.pem 512 2>/dev/null
  args: { path: $DIR/dh.pem, size: 520 }
  expect: { change: [generate $DIR/dh.pem (520 bits)] }
- name: removes the file
  setup: echo x > dh.pem
  shells: [dash, bash]
  args: { path: $DIR/dh.pem, state: absent }
  expect: { change: [remove $DIR/dh.pem] }
  verify: test ! -e dh.pem
- name: changes the mode of an existing file
  shells: [dash, bash]
  setup: openssl dhparam -out dh.pem 512 2>/dev/null; chmod 644 dh.pem
  args: { path: $DIR/dh.pem, size: 512, mode: "0600" }
  expect: { change: [mode 0644 → 0600 of $DIR/dh.pem] }
