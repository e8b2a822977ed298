- name: adds a second key to a binary keyring
  shells: [dash, bash]
  files:
    two.asc: |
      -----BEGIN PGP PUBLIC KEY BLOCK-----

      mDMEayvJ/xYJKwYBBAHaRw8BAQdAx+671zD2EbJbHO83ofzjtDM32qirAVphYmwN
      bW10s0u0D3R3b0BleGFtcGxlLm9yZ4iQBBMWCAA4FiEEQ/wMRRNrKZgVooJTGQou
      HAnoKdkFAmsryf8CGwMFCwkIBwIGFQoJCAsCBBYCAwECHgECF4AACgkQGQouHAno
      KdlxEQD/U1WYe+aYAQ7flRef/4+/ygWovC5cmbJMzFpo4TuUEPAA/1WijwjWZnOE
      RAYoButi3s1v+ZCbIYfBt/Qh217oIPIA
      =kYtJ
      -----END PGP PUBLIC KEY BLOCK-----
  setup: sed -n '/^$/,/^=/p' ../controller/two.asc | grep -v '^=' | base64 -d > ring.gpg
  args:
    keyring: $DIR/ring.gpg
    data: |
      -----BEGIN PGP PUBLIC KEY BLOCK-----

      mDMEayvJ/xYJKwYBBAHaRw8BAQdAtoJrZPsGK7KWO0tpSGuGiEH9GBTrrkd2Cf3b
      wSJigwO0D29uZUBleGFtcGxlLm9yZ4iQBBMWCAA4FiEEjAQNmFxpeFHH+pQiZZfV
      qNjCHTkFAmsryf8CGwMFCwkIBwIGFQoJCAsCBBYCAwECHgECF4AACgkQZZfVqNjC
      HTm9uAD+LvdLqik5WE+EC6Vut4lnfysP2V7ia1pfOP+cxQizxYAA/igt4uyReZME
      l8wQno/O8D5/UaYM6spOP/sGT9W3N7AF
      =M3vb
      -----END PGP PUBLIC KEY BLOCK-----
  expect: { change: ["add the key 8C040D985C697851C7FA94226597D5A8D8C21D39"], runs: [2, 3], uploads: 1 }
  verify: test "$(head -c 1 ring.gpg | od -An -tx1)" = ' 98'
- name: skips the download if the key is installed
  files:
    one.asc: |
      -----BEGIN PGP PUBLIC KEY BLOCK-----

      mDMEayvJ/xYJKwYBBAHaRw8BAQdAtoJrZPsGK7KWO0tpSGuGiEH9GBTrrkd2Cf3b
      wSJigwO0D29uZUBleGFtcGxlLm9yZ4iQBBMWCAA4FiEEjAQNmFxpeFHH+pQiZZfV
      qNjCHTkFAmsryf8CGwMFCwkIBwIGFQoJCAsCBBYCAwECHgECF4AACgkQZZfVqNjC
      HTm9uAD+LvdLqik5WE+EC6Vut4lnfysP2V7ia1pfOP+cxQizxYAA/igt4uyReZME
      l8wQno/O8D5/UaYM6spOP/sGT9W3N7AF
      =M3vb
      -----END PGP PUBLIC KEY BLOCK-----
  setup: cp ../controller/one.asc ring.asc
  args: { keyring: $DIR/ring.asc, url: "http://127.0.0.1:1/", id: "0x6597D5A8D8C21D39" }
  expect: { change: none, runs: [2, 2] }
- name: removes the keyring together with its last key
  files:
    one.asc: |
      -----BEGIN PGP PUBLIC KEY BLOCK-----

      mDMEayvJ/xYJKwYBBAHaRw8BAQdAtoJrZPsGK7KWO0tpSGuGiEH9GBTrrkd2Cf3b
      wSJigwO0D29uZUBleGFtcGxlLm9yZ4iQBBMWCAA4FiEEjAQNmFxpeFHH+pQiZZfV
      qNjCHTkFAmsryf8CGwMFCwkIBwIGFQoJCAsCBBYCAwECHgECF4AACgkQZZfVqNjC
      HTm9uAD+LvdLqik5WE+EC6Vut4lnfysP2V7ia1pfOP+cxQizxYAA/igt4uyReZME
      l8wQno/O8D5/UaYM6spOP/sGT9W3N7AF
      =M3vb
      -----END PGP PUBLIC KEY BLOCK-----
  setup: cp ../controller/one.asc ring.asc
  args: { keyring: $DIR/ring.asc, id: "D8C21D39", state: absent }
  expect: { change: ["remove the key 8C040D985C697851C7FA94226597D5A8D8C21D39"], runs: [2, 3] }
  verify: test ! -e ring.asc
- name: removes one of two keys
  files:
    both.asc: |
      -----BEGIN PGP PUBLIC KEY BLOCK-----

      mDMEayvJ/xYJKwYBBAHaRw8BAQdAtoJrZPsGK7KWO0tpSGuGiEH9GBTrrkd2Cf3b
      wSJigwO0D29uZUBleGFtcGxlLm9yZ4iQBBMWCAA4FiEEjAQNmFxpeFHH+pQiZZfV
      qNjCHTkFAmsryf8CGwMFCwkIBwIGFQoJCAsCBBYCAwECHgECF4AACgkQZZfVqNjC
      HTm9uAD+LvdLqik5WE+EC6Vut4lnfysP2V7ia1pfOP+cxQizxYAA/igt4uyReZME
      l8wQno/O8D5/UaYM6spOP/sGT9W3N7AF
      =M3vb
      -----END PGP PUBLIC KEY BLOCK-----
      -----BEGIN PGP PUBLIC KEY BLOCK-----

      mDMEayvJ/xYJKwYBBAHaRw8BAQdAx+671zD2EbJbHO83ofzjtDM32qirAVphYmwN
      bW10s0u0D3R3b0BleGFtcGxlLm9yZ4iQBBMWCAA4FiEEQ/wMRRNrKZgVooJTGQou
      HAnoKdkFAmsryf8CGwMFCwkIBwIGFQoJCAsCBBYCAwECHgECF4AACgkQGQouHAno
      KdlxEQD/U1WYe+aYAQ7flRef/4+/ygWovC5cmbJMzFpo4TuUEPAA/1WijwjWZnOE
      RAYoButi3s1v+ZCbIYfBt/Qh217oIPIA
      =kYtJ
      -----END PGP PUBLIC KEY BLOCK-----
  setup: cp ../controller/both.asc ring.asc
  args: { keyring: $DIR/ring.asc, id: 8C040D985C697851C7FA94226597D5A8D8C21D39, state: absent }
  expect: { change: ["remove the key 8C040D985C697851C7FA94226597D5A8D8C21D39"], runs: [2, 3] }
  verify: grep -c BEGIN ring.asc | grep -qx 1
- name: rejects a key that does not match the ID
  args:
    keyring: $DIR/ring.asc
    id: 43FC0C45136B299815A28253190A2E1C09E829D9
    data: |
      -----BEGIN PGP PUBLIC KEY BLOCK-----

      mDMEayvJ/xYJKwYBBAHaRw8BAQdAtoJrZPsGK7KWO0tpSGuGiEH9GBTrrkd2Cf3b
      wSJigwO0D29uZUBleGFtcGxlLm9yZ4iQBBMWCAA4FiEEjAQNmFxpeFHH+pQiZZfV
      qNjCHTkFAmsryf8CGwMFCwkIBwIGFQoJCAsCBBYCAwECHgECF4AACgkQZZfVqNjC
      HTm9uAD+LvdLqik5WE+EC6Vut4lnfysP2V7ia1pfOP+cxQizxYAA/igt4uyReZME
      l8wQno/O8D5/UaYM6spOP/sGT9W3N7AF
      =M3vb
      -----END PGP PUBLIC KEY BLOCK-----
  expect: { error: "contains the key 8C040D985C697851C7FA94226597D5A8D8C21D39, not 43FC0C45136B299815A28253190A2E1C09E829D9" }
- name: fails if the server is unreachable
  shells: [dash, bash]
  args: { keyring: $DIR/ring.asc, url: "http://127.0.0.1:1/" }
  expect: { error: "could not fetch http://127.0.0.1:1/" }
- name: refuses to overwrite a keybox
  setup: printf 12345678KBXf >ring.gpg
  args:
    keyring: $DIR/ring.gpg
    data: |
      -----BEGIN PGP PUBLIC KEY BLOCK-----

      mDMEayvJ/xYJKwYBBAHaRw8BAQdAtoJrZPsGK7KWO0tpSGuGiEH9GBTrrkd2Cf3b
      wSJigwO0D29uZUBleGFtcGxlLm9yZ4iQBBMWCAA4FiEEjAQNmFxpeFHH+pQiZZfV
      qNjCHTkFAmsryf8CGwMFCwkIBwIGFQoJCAsCBBYCAwECHgECF4AACgkQZZfVqNjC
      HTm9uAD+LvdLqik5WE+EC6Vut4lnfysP2V7ia1pfOP+cxQizxYAA/igt4uyReZME
      l8wQno/O8D5/UaYM6spOP/sGT9W3N7AF
      =M3vb
      -----END PGP PUBLIC KEY BLOCK-----
  expect: { error: is a keybox }
- name: absent removes the key from all keyrings
  needs: systemd
  setup: |
      tee /etc/apt/trusted.gpg.d/case-a.asc >/etc/apt/trusted.gpg.d/case-b.asc <<END
      -----BEGIN PGP PUBLIC KEY BLOCK-----

      mDMEayvJ/xYJKwYBBAHaRw8BAQdAtoJrZPsGK7KWO0tpSGuGiEH9GBTrrkd2Cf3b
      wSJigwO0D29uZUBleGFtcGxlLm9yZ4iQBBMWCAA4FiEEjAQNmFxpeFHH+pQiZZfV
      qNjCHTkFAmsryf8CGwMFCwkIBwIGFQoJCAsCBBYCAwECHgECF4AACgkQZZfVqNjC
      HTm9uAD+LvdLqik5WE+EC6Vut4lnfysP2V7ia1pfOP+cxQizxYAA/igt4uyReZME
      l8wQno/O8D5/UaYM6spOP/sGT9W3N7AF
      =M3vb
      -----END PGP PUBLIC KEY BLOCK-----
      END
  args: { id: 6597D5A8D8C21D39, state: absent }
  expect: { runs: [3, 5] }
