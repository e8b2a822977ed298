#!/bin/sh
# Fails and prints the last pod warning if CoreDNS should have replicas but none is available.
# Usage: dns.sh KUBECTL...
counts=$("$@" get deployment coredns --namespace kube-system --ignore-not-found \
  -o 'jsonpath={.spec.replicas} {.status.availableReplicas}') || exit 1
case $counts in
  '' | '0 '* | *' '[1-9]*) exit 0 ;;
esac
"$@" get events --namespace kube-system --field-selector type=Warning --sort-by .lastTimestamp \
  -o 'jsonpath={range .items[*]}{.involvedObject.name}: {.message}{"\n"}{end}' | grep '^coredns-' | tail -n 1 >&2
exit 1
