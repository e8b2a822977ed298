- name: queries a cluster that has an etcd member without a node
  setup: |
    cat >"$DIR/kubectl" <<'END'
    case "$*" in
      'get --raw /api/v1/nodes '*)
        echo 'Warning: a line before the list' >&2
        echo '{"items":[{"metadata":{"name":"s1","labels":{"node-role.kubernetes.io/etcd":"true"}}}]}' ;;
      'get --raw /db/info '*)
        echo '{"members":[{"name":"s1-0a1b2c3d","peerURLs":["https://10.0.0.1:2380"]},{"name":"s2-0a1b2c3d","peerURLs":["https://10.0.0.2:2380"]}]}' ;;
      'get --raw /ping --server https://10.0.0.2:6443 '*) echo pong ;;
      *) exit 1 ;;
    esac
    END
  args: { kubectl: sh $DIR/kubectl }
  expect:
    change: none
    runs: [2, 2]
    result: { answered: true, error: null }
- name: reports an unresponsive server
  args: { kubectl: "false" }
  expect: { change: none, runs: [1, 1], result: { answered: false, error: the API server is unreachable } }
