#!/bin/sh
# Prints a line for the Deployment of CoreDNS, for each of its pods, and for each node.
# Usage: read.sh KUBECTL...
set -e
ready='{.status.conditions[?(@.type=="Ready")].status}'
"$@" get deployment coredns -o 'jsonpath=deployment|{.spec.replicas}|{.status.updatedReplicas}|{.metadata.annotations.tsplay\.dev/unchecked}{"\n"}'
"$@" get pods --selector k8s-app=kube-dns --field-selector status.phase!=Failed,status.phase!=Succeeded \
  -o "jsonpath={range .items[*]}pod|{.metadata.name}|$ready|{.spec.nodeName}|{.metadata.deletionTimestamp}{\"\\n\"}{end}"
"$@" get nodes -o "jsonpath={range .items[*]}node|{.metadata.name}|$ready|{.spec.taints}{\"\\n\"}{end}"
