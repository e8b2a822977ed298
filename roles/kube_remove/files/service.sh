#!/bin/sh
# Controls the services of a host that is leaving the cluster. Prints "changed" if a service was running or enabled.
#   service.sh stop UNIT...    stop and disable them
#   service.sh hold UNIT...    leave them running, but disable them and prevent automatic restarts
#   service.sh start UNIT...   undo stop and hold
action=$1
shift
drop_in_path() {
  echo "/run/systemd/system/$1.service.d/tsplay-leaving.conf"
}

control_systemd() {
  systemctl cat "$1.service" >/dev/null 2>&1 || return 0
  case $action in
    stop)
      if systemctl is-enabled --quiet "$1" 2>/dev/null || systemctl is-active --quiet "$1"; then echo changed; fi
      systemctl disable --now "$1" || exit 1
      ;;
    hold)
      if ! systemctl is-active --quiet "$1"; then return 0; fi
      mkdir -p "$(dirname "$(drop_in_path "$1")")" && printf '[Service]\nRestart=no\n' >"$(drop_in_path "$1")" || exit 1
      systemctl disable "$1" && systemctl daemon-reload || exit 1
      echo changed
      return
      ;;
  esac
  if [ -e "$(drop_in_path "$1")" ]; then
    rm -f -- "$(drop_in_path "$1")"
    systemctl daemon-reload
  fi
  [ "$action" != start ] || systemctl enable --now "$1" || exit 1
}

control_openrc() {
  [ -e "/etc/init.d/$1" ] || return 0
  case $action in
    start) rc-update add "$1" default && rc-service "$1" start || exit 1 ;;
    *)
      if rc-service "$1" status >/dev/null 2>&1; then echo changed; fi
      rc-update delete "$1" default >/dev/null 2>&1
      [ "$action" = hold ] || rc-service --ifstarted "$1" stop || exit 1
      ;;
  esac
}

for unit; do
  if [ -d /run/systemd/system ]; then control_systemd "$unit"; else control_openrc "$unit"; fi
done
exit 0
