import type { secretLine } from 'tsplay/kit'

/** Script variables with the cluster connection settings. Paths are quoted for `eval`; an empty string means unset. */
export const accessVars = [
  'kubeconfigs',
  'config',
  'context',
  'server',
  'token',
  'authority',
  'certificate',
  'key',
  'verify',
] as const

export type Access = Readonly<Record<(typeof accessVars)[number], ReturnType<typeof secretLine.parse>>>

export const noAccess = Object.fromEntries(accessVars.map((name) => [name, ''])) as Access

/** Creates the directory `$private`, which is removed on exit. Credentials go into its files, and so stay off the command line. */
const makePrivate = `private=''
# shellcheck disable=SC2317 # called through eval
make_private() {
  [ -z "$private" ] || return 0
  private=$(mktemp -d) || exit 1
  trap 'rm -rf -- "$private"' EXIT
  trap 'exit 143' HUP INT TERM
}
`

/**
 * Fills the unset variables from the `K8S_AUTH_…` environment, as Ansible's modules do. Then it exports KUBECONFIG from the first of:
 * an empty one, if a server and its credentials are given; the task's text; the task's files; `K8S_AUTH_KUBECONFIG`.
 */
const resolveAccess = `# shellcheck disable=SC2317 # called through eval
resolve_access() {
  context=\${context:-\${K8S_AUTH_CONTEXT-}}
  server=\${server:-\${K8S_AUTH_HOST-}}
  token=\${token:-\${K8S_AUTH_API_KEY-}}
  eval "authority=$authority certificate=$certificate key=$key"
  authority=\${authority:-\${K8S_AUTH_SSL_CA_CERT:-\${K8S_AUTH_CA_CERT-}}}
  certificate=\${certificate:-\${K8S_AUTH_CERT_FILE:-\${K8S_AUTH_CLIENT_CERT-}}}
  key=\${key:-\${K8S_AUTH_KEY_FILE:-\${K8S_AUTH_CLIENT_KEY-}}}
  case \${verify:-\${K8S_AUTH_VERIFY_SSL:-\${K8S_AUTH_VALIDATE_CERTS-}}} in
    0 | [Ff][Aa][Ll][Ss][Ee] | [Nn][Oo]) verify=false authority='' ;;
    *) verify=true ;;
  esac
  if [ -n "$server" ] && [ -n "$token$certificate" ]; then config='{}'; fi
  if [ -n "$config" ]; then
    make_private
    printf '%s\\n' "$config" >"$private/config" && chmod 600 "$private/config" || exit 1
    export KUBECONFIG="$private/config"
  elif [ -n "$kubeconfigs" ]; then
    eval "set -- $kubeconfigs"
    KUBECONFIG=''
    for file; do KUBECONFIG=\${KUBECONFIG:+$KUBECONFIG:}$file; done
    require_kubeconfig
  elif [ -n "\${K8S_AUTH_KUBECONFIG-}" ]; then
    KUBECONFIG=$K8S_AUTH_KUBECONFIG
    case $KUBECONFIG in '~'/*) KUBECONFIG=$HOME\${KUBECONFIG#?} ;; esac
    require_kubeconfig
  fi
}
`

const requireKubeconfig = `# kubectl and helm ignore a missing file in KUBECONFIG, and would then connect to a different server.
# shellcheck disable=SC2317 # called through eval
require_kubeconfig() {
  export KUBECONFIG
  rest=$KUBECONFIG:
  while [ -n "$rest" ]; do
    [ ! -e "\${rest%%:*}" ] || return 0
    rest=\${rest#*:}
  done
  printf '%s\\n' "the kubeconfig file $KUBECONFIG does not exist" >&2
  exit 1
}
`

/** Names the file that kubectl would use by itself, so that a second file can be put before it. */
const defaultKubeconfig = `# shellcheck disable=SC2317 # called through eval
default_kubeconfig() {
  [ -z "\${KUBECONFIG-}" ] || return 0
  if [ -e "\${HOME-}/.kube/config" ]; then export KUBECONFIG="$HOME/.kube/config"
  elif [ -r /etc/rancher/k3s/k3s.yaml ]; then export KUBECONFIG=/etc/rancher/k3s/k3s.yaml
  fi
}
`

export const accessFunctions = makePrivate + resolveAccess + requireKubeconfig + defaultKubeconfig

/** Defines `host_kubectl`, which runs the host's kubectl, or else `k3s kubectl`, with the task's connection settings. */
export const hostKubectlFunction = `${accessFunctions}# shellcheck disable=SC2317 # called through eval
host_kubectl() (
  resolve_access
  [ -z "$context" ] || [ "$config" = '{}' ] || set -- "--context=$context" "$@"
  [ -z "$server" ] || set -- "--server=$server" "$@"
  [ -z "$authority" ] || set -- "--certificate-authority=$authority" "$@"
  [ "$verify" = true ] || set -- --insecure-skip-tls-verify "$@"
  [ -z "$certificate" ] || set -- "--client-certificate=$certificate" "$@"
  [ -z "$key" ] || set -- "--client-key=$key" "$@"
  if [ -n "$token$certificate" ]; then
    make_private
    default_kubeconfig
    printf 'users:\\n- name: tsplay-task\\n  user:\\n    token: |-\\n      %s\\n' "$token" >"$private/user" || exit 1
    export KUBECONFIG="$private/user:\${KUBECONFIG-}"
    set -- --user=tsplay-task "$@"
  fi
  if command -v kubectl >/dev/null 2>&1; then kubectl "$@"; else /usr/local/bin/k3s kubectl "$@"; fi
)
`
