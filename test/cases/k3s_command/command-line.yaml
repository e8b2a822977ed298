- name: adds no options for the default data directory and port
  args: { argv: [secrets-encrypt, status], installation: { binary: /bin/echo } }
  expect: { runs: [0, 1], change: [run /bin/echo …], result: { rc: 0, stdout: secrets-encrypt status } }
  second_run: changed
- name: passes a custom data directory and port to k3s
  args:
    {
      argv: [certificate, rotate-ca, --path, /a b],
      installation: { binary: /bin/echo, data_dir: /data, port: 8443 },
    }
  expect: { runs: [0, 1], result: { stdout: "certificate rotate-ca --data-dir /data -s https://127.0.0.1:8443 --path /a b" } }
  second_run: changed
