#!/bin/sh
# Connects to a closed port of each pod. A TCP reset proves that packets reach the pod and return.
# Usage: connect.sh TIMEOUT_FACTOR ADDRESS...
# Prints `ADDRESS reached|silent|rejected`, or `ADDRESS untested` without bash and wget.
deadline=$(($(date +%s) + 20 * $1)) seconds=$((2 * $1))
shift
LC_ALL=C
export LC_ALL

# A firewall's ICMP error also reads as "refused", so the kernel's count of these errors tells the two apart.
icmp_errors() {
  sed -n 's/^Icmp: [0-9]* [0-9]* [0-9]* \([0-9]*\).*/\1/p; s/^Icmp6InDestUnreachs//p' /proc/net/snmp /proc/net/snmp6 2>/dev/null
}

connect() {
  if command -v bash >/dev/null 2>&1; then
    # shellcheck disable=SC2016 # for bash to expand
    timeout "$seconds" bash -c 'exec 3<>"/dev/tcp/$0/9"' "$1"
  elif command -v wget >/dev/null 2>&1; then
    case $1 in *:*) set -- "[$1]" ;; esac
    http_proxy='' timeout "$seconds" wget -O /dev/null "http://$1:9/"
  else
    echo untested
  fi 2>&1 </dev/null
}

attempt() {
  before=$(icmp_errors)
  case $(connect "$1") in
    untested) echo untested ;;
    *refused*) if [ "$(icmp_errors)" = "$before" ]; then echo reached; else echo rejected; fi ;;
    *route* | *nreachable* | *denied* | *permitted*) echo rejected ;;
    *) echo silent ;;
  esac
}

# The routes to a new node take a moment.
for address; do
  while result=$(attempt "$address"); do
    case $result in reached | untested) break ;; esac
    [ "$(date +%s)" -lt "$deadline" ] || break
    sleep 0.5
  done
  echo "$address $result"
done
