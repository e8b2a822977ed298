#!/bin/sh
# Changes the member of this host.
# Usage: member.sh NAME PEER_URL DIGEST ACTION [ARGUMENT]
name=$1 peer=$2 digest=$3 action=$4 argument=${5:-}
dir=/etc/tsplay-etcd unit=/etc/systemd/system/tsplay-etcd.service
cd /
ctl() {
  /opt/tsplay-etcd/etcdctl "--command-timeout=$((${request_limit:?} / 3))s" "$@"
}
# await TEXT COMMAND...
await() {
  text=$1 end=$(($(date +%s) + ${limit:?}))
  shift
  until last=$("$@" 2>&1); do
    # etcd ends at once if it rejects a flag or its data.
    if [ "$(date +%s)" -ge "$end" ] || { [ -n "${started:-}" ] && [ "$(systemctl show -P NRestarts tsplay-etcd)" -gt 2 ]; }; then
      journalctl -q -u tsplay-etcd -o cat --no-pager -n 2000 | grep -E '^(flag provided|invalid value|\{"level":"(fatal|panic))' | tail -n 1
      printf '%s\n' "$last" | tail -n 1
      echo "gave up waiting until $text: see journalctl -u tsplay-etcd"
      return 1
    fi
    sleep 1
  done
}
stop() {
  [ ! -e $unit ] || systemctl disable --now tsplay-etcd
}
# start FILE: starts the member with this unit.
start() {
  rm -f $dir/loaded
  cp "$1" $unit
  systemctl daemon-reload
  systemctl enable tsplay-etcd
  systemctl stop tsplay-etcd
  systemctl reset-failed tsplay-etcd 2>/dev/null || true
  systemctl start tsplay-etcd
  started=yes
}
await_health() {
  await 'the member has a quorum' ctl get health
}
finish() {
  await_health
  # If its data is lost, the member must not found another cluster.
  sed -i 's/STATE=new/STATE=existing/' $dir/bootstrap.env
  touch $dir/joined
  echo "$digest" >$dir/loaded
  sync -d $dir/joined $dir/loaded $dir/bootstrap.env
}
# bootstrap MEMBERS STATE: stops the member, and sets its data aside.
bootstrap() {
  stop
  rm -f $dir/joined
  mkdir -p /var/lib/etcd
  chmod 700 /var/lib/etcd
  [ ! -d /var/lib/etcd/member ] || mv /var/lib/etcd/member "/var/lib/etcd/tsplay-before-$(date -u +%Y%m%dT%H%M%SZ)"
  printf 'ETCD_INITIAL_CLUSTER=%s\nETCD_INITIAL_CLUSTER_STATE=%s\n' "$1" "$2" >$dir/bootstrap.env
}
others_are_healthy() {
  members=$(ctl member list) || return
  healthy=$(ctl endpoint health --cluster 2>&1 | grep -cE 'is healthy|Active Alarm')
  [ "$healthy" = "$(printf '%s\n' "$members" | wc -l)" ] || { echo 'another member does not work'; return 1; }
}
# A request that has timed out may still have taken effect, so the list decides.
add_learner() {
  ctl "--endpoints=$argument" member add "$name" --learner "--peer-urls=$peer" || true
  ctl "--endpoints=$argument" member list >/run/tsplay-kubeadm/members && grep -qF ", $peer, " /run/tsplay-kubeadm/members
}
promote() {
  ctl "--endpoints=$argument" member promote "$(grep -F ", $peer, " /run/tsplay-kubeadm/members | cut -d , -f 1)" || true
  ctl "--endpoints=$argument" member list | grep -F ", $peer, " | grep -q 'false$'
}
remove() {
  ctl member remove "$argument" || true
  members=$(ctl member list) && ! printf '%s\n' "$members" | grep -q "^$argument,"
}

case $action in
  create)
    bootstrap "$argument" new
    start $dir/wanted.service
    finish
    ;;
  join)
    stop
    await 'etcd has accepted the member' add_learner
    members=$(while IFS=, read -r id _ other url _; do
      if [ "$url" = " $peer" ]; then other=$name; elif [ "$other" = ' ' ]; then other=$id; fi
      printf '%s=%s,' "${other# }" "${url# }"
    done </run/tsplay-kubeadm/members)
    bootstrap "${members%,}" existing
    start $dir/wanted.service
    await 'the member votes' promote
    finish
    ;;
  leave) await 'etcd has removed the member' remove ;;
  wake)
    systemctl enable --now tsplay-etcd
    await_health
    ;;
  restart)
    if ctl get health >/dev/null 2>&1; then await 'all members work' others_are_healthy; fi
    cp $unit $dir/previous.service
    start $dir/wanted.service
    if ! await_health; then
      start $dir/previous.service
      await_health >/dev/null && echo 'The previous settings were restored, and the member works again.'
      exit 1
    fi
    finish
    for folder in /opt/tsplay-etcd/v*; do grep -qF "$folder/" $unit || rm -rf -- "$folder"; done
    ;;
  unpack)
    trap 'rm -f /var/lib/etcd/tsplay-snapshot' EXIT
    rm -rf /var/lib/etcd/tsplay-restored
    # The revision moves forward, so that clients discard their caches of the old data.
    "$(command -v etcdutl || command -v etcdctl)" snapshot restore /var/lib/etcd/tsplay-snapshot --data-dir=/var/lib/etcd/tsplay-restored \
      "--name=$name" "--initial-advertise-peer-urls=$peer" "--initial-cluster=$argument" --bump-revision=1000000000 --mark-compacted
    ;;
  stop) stop ;;
  restore)
    test -d /var/lib/etcd/tsplay-restored/member
    bootstrap "$argument" existing
    mv /var/lib/etcd/tsplay-restored/member /var/lib/etcd/member
    rmdir /var/lib/etcd/tsplay-restored
    start $dir/wanted.service
    finish
    ;;
  defragment)
    await 'all members work' others_are_healthy
    # It fails if an earlier member has compacted this revision.
    ctl compact --physical "$(ctl endpoint status --write-out=fields | sed -n 's/^"Revision" : //p')" || true
    /opt/tsplay-etcd/etcdctl "--command-timeout=${limit}s" defrag
    [ "$argument" != last ] || ctl alarm disarm
    ;;
  wipe)
    stop
    rm -f $unit
    systemctl daemon-reload
    systemctl reset-failed tsplay-etcd 2>/dev/null || true
    rm -rf --one-file-system /var/lib/etcd/member /var/lib/etcd/tsplay-* /opt/tsplay-etcd
    rmdir /var/lib/etcd 2>/dev/null || true
    # Delete this directory last, so that the next run can finish an interrupted reset.
    rm -rf $dir
    ;;
esac
