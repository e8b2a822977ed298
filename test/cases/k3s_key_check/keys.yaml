- name: skips the check if there is no binary
  args: { binaries: [$DIR/k3s], role: server, keys: [nonsense] }
  expect: { change: none }
- name: accepts listed, hidden and appended keys
  setup: &k3s |
    cat >$DIR/k3s <<'END'
    #!/bin/sh
    case $2 in
      --help) echo '   --disable value, -x value   (components) Do not deploy' ;;
      --disable-agent=) echo 'Incorrect Usage: invalid boolean value "" for -disable-agent: parse error' ;;
      *) flag=${2#-} && echo "Incorrect Usage: flag provided but not defined: ${flag%=}" ;;
    esac
    END
    chmod +x $DIR/k3s
  args: { binaries: [$DIR/missing, $DIR/k3s], role: server, keys: [disable+, disable-agent] }
  expect: { change: none }
- name: rejects an unknown key with a suggestion
  setup: *k3s
  args: { binaries: [$DIR/k3s], role: server, keys: [disabel, 'a b'] }
  expect: { error: "no setting 'disabel'. Did you mean 'disable'?; k3s server has no setting 'a b'" }
