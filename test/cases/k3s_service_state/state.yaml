- name: reports a node that has never started
  setup: cd $DIR && mkdir etc && echo a >k3s
  args: &args { unit: absent-k3s, init: openrc, binary: $DIR/k3s, release_binary: $DIR/k3s-v1, config_dir: $DIR/etc, data_dir: $DIR/data, systemd_dir: $DIR/units }
  expect: { change: none, result: { loaded_digest: null, outdated: true, ready: false, running: false, previous_release: null } }
- name: reads the records of the last start and of an unfinished upgrade
  setup: cd $DIR && mkdir etc && echo a >k3s && printf 'abc\nready\n' >etc/.tsplay-loaded && echo v1.33.1+k3s1 >etc/.tsplay-left
  args: *args
  expect: { change: none, result: { loaded_digest: abc, outdated: true, ready: true, previous_release: v1.33.1+k3s1 } }
- name: accepts the digest that earlier releases recorded
  setup: |
    cd $DIR && mkdir etc && echo a >k3s && echo b >etc/config.yaml && echo c >'my file'
    { stat -c '%s %Y %i' $DIR/k3s; sha256sum "$DIR/my file" $DIR/etc/config.yaml; } | sha256sum | cut -d ' ' -f 1 >etc/.tsplay-loaded
    echo started >>etc/.tsplay-loaded
  args: { unit: absent-k3s, init: openrc, binary: $DIR/k3s, release_binary: $DIR/k3s-v1, config_dir: $DIR/etc, data_dir: $DIR/data, systemd_dir: $DIR/units, files: [$DIR/my file, $DIR/absent] }
  expect: { change: none, result: { outdated: false, ready: false } }
