#!/bin/sh
# Prints the state of a host's member, and the cluster as that member sees it. Then each certificate follows a line "== PATH".
# Usage: look.sh SECONDS
dir=/etc/tsplay-etcd limit=$1
ctl() {
  /opt/tsplay-etcd/etcdctl "--command-timeout=${limit}s" "--dial-timeout=${limit}s" "$@"
}
[ ! -d $dir ] || echo 'has ours'
[ ! -e $dir/joined ] || echo 'has joined'
[ ! -e $dir/pki/ca.key ] || echo 'has key'
[ -z "$(find /var/lib/etcd/ -maxdepth 2 -name member ! -path '*/tsplay-*' 2>/dev/null)" ] || echo 'has data'
! grep -qsx etcd /proc/[0-9]*/comm || echo 'has process'
[ ! -e $dir/loaded ] || echo "loaded $(cat $dir/loaded)"
sed -n 's#^ExecStart=/opt/tsplay-etcd/\([^/]*\)/.*#release \1#p' /etc/systemd/system/tsplay-etcd.service 2>/dev/null
for program in /opt/tsplay-etcd/v*/etcd; do [ ! -x "$program" ] || echo "staged $(basename "${program%/*}")"; done
if [ -d $dir ] && systemctl is-active --quiet tsplay-etcd; then
  echo 'has service'
  if members=$(ctl member list 2>/dev/null); then
    printf '%s\n' "$members" | sed 's/^/member /'
    # A member with an alarm still votes.
    ctl endpoint health --cluster 2>&1 | sed -nE 's/^(https:[^ ]+) is (healthy|.*Active Alarm).*/healthy \1/p'
    ctl endpoint status --write-out=fields 2>/dev/null | sed -n 's/^"Revision" : /revision /p'
    ctl alarm list 2>/dev/null | sed -n 's/.*alarm:/alarm /p'
  fi
fi
for file in $dir/pki/ca.crt $dir/pki/member.crt /etc/kubernetes/pki/etcd/ca.crt /etc/kubernetes/pki/apiserver-etcd-client.crt; do
  [ ! -f "$file" ] || { echo "== $file"; sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p' "$file"; }
done
