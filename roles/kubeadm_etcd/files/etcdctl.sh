#!/bin/sh
# Runs etcdctl with the certificate of this member. Without --endpoints, it asks this member.
pki=/etc/tsplay-etcd/pki
for program in /opt/tsplay-etcd/v*/etcdctl; do :; done
export ETCDCTL_CACERT=$pki/ca.crt ETCDCTL_CERT=$pki/member.crt ETCDCTL_KEY=$pki/member.key NO_PROXY='*' no_proxy='*'
case " $* " in *' --endpoints'*) ;; *) export ETCDCTL_ENDPOINTS=https://127.0.0.1:2379 ;; esac
exec "$program" "$@"
