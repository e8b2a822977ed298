#!/bin/bash
# The head of the stand-in's executable; build.ts appends the bundle. It avoids the start of Node.js for the most frequent calls.
# Node.js reads this script as one comment, so it must not contain the end of one.
name=${0##*'/'}

# Runs a kubectl command in this host's server, and exits with its result. Returns if there is no complete reply.
# src/kubectl/resident.ts has the protocol.
run_in_server() {
  local LC_ALL=C stdin='' port key server code stdout_bytes stderr_bytes stdout stderr
  if [[ " $* " = *' -f - '* ]]; then
    # The dot keeps the final line breaks. Node.js gets the same input if the server does not reply.
    stdin=$(cat && echo .)
    stdin=${stdin%.}
    exec < <(printf '%s' "$stdin" 2>/dev/null)
  fi
  {
    read -r port key <"${TSPLAY_STANDIN_ROOT-}/run/k3s/standin-kubectl" &&
      exec {server}<>"/dev/tcp/127.0.0.1/$port" &&
      printf '%s\0' "$key" "$stdin" "$#" "$@" >&"$server" &&
      read -r -u "$server" -t 15 code stdout_bytes stderr_bytes &&
      read -r -u "$server" -N "$stdout_bytes" stdout &&
      read -r -u "$server" -N "$stderr_bytes" stderr
  } 2>/dev/null || return
  printf '%s' "$stdout"
  printf '%s' "$stderr" >&2
  exit "$code"
}

case $name:${1-} in
  kubectl:*) [ -n "${KUBECONFIG+set}" ] || run_in_server "$@" ;;
  crictl:* | ctr:*) ;;
  *:kubectl) [ -n "${KUBECONFIG+set}" ] || run_in_server "${@:2}" ;;
  *:--version | *:-v)
    printf '%s version __K3S_VERSION__ (standin0)\ngo version go1.24.9\n' "$name"
    exit
    ;;
esac

# The stand-in needs only the cluster CA. --use-openssl-ca skips loading Node's bundled CAs, which is half the startup time.
exec /opt/tsplay-lab/node --use-openssl-ca "$0" "$@"
