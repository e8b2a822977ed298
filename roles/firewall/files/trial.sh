#!/bin/sh
# Enables a firewall on trial. Unless `confirm` follows in time, the host turns it off again by itself, and so does a reboot.
# Usage: trial.sh start ufw|firewalld|nftables SECONDS FILE PORT... | confirm | undo
# With nftables, FILE gets the rules that admit SSH at the PORTs. `watch` is the timer, which `start` leaves on the host.
# On a host without iptables, `start` needs the directory of the cluster's own copy in PROGRAMS.
state=/run/tsplay-firewall
programs=${PROGRAMS:-$(cat "$state/programs" 2>/dev/null)}
PATH=$PATH:/usr/sbin:/sbin${programs:+:$programs}
LC_ALL=C
export PATH LC_ALL

# Takes the state away, so that only one of `confirm` and `undo` happens. Sets $claimed, $kind and $file.
claim() {
  claimed=$state.$$
  mv "$state" "$claimed" 2>/dev/null || return
  trap 'rm -rf "$claimed"' EXIT
  { read -r kind; read -r file; } <"$claimed/trial"
}

# The service nftables flushes all tables when it starts and stops, also those of iptables and of other programs.
save_tables() {
  nft list tables | while read -r _ family table; do
    nft list table "$family" "$table" >"$state/table $family $table" 2>/dev/null
    case $family in ip) tool=iptables ;; ip6) tool=ip6tables ;; *) continue ;; esac
    # nft cannot load all of the rules that iptables has made.
    case "$table $("$tool" --version 2>/dev/null)" in
      filter\ *nf_tables* | nat\ *nf_tables* | mangle\ *nf_tables* | raw\ *nf_tables*) "$tool-save" -t "$table" >"$state/$tool $table" ;;
    esac
  done
}

# restore_tables DIRECTORY: loads the saved tables that are missing.
restore_tables() {
  for saved in "$1"/table\ *; do
    [ -e "$saved" ] || continue
    name=${saved##*/table }
    family=${name%% *} table=${name#* }
    if nft list table "$family" "$table" >/dev/null 2>&1; then continue; fi
    if [ -e "$1/${family}tables $table" ]; then "${family}tables-restore" <"$1/${family}tables $table"; else nft -f "$saved"; fi
  done
}

# Prints the commands that admit the ports in each input chain. A table that drops nothing needs none, and a table that
# already accepts a port decides for itself from where.
admitting_rules() {
  nft list chains | while read -r first second third fourth _; do
    case "$first $second $fourth" in
      table\ *) table="$second $third" ;;
      chain\ *) chain=$second ;;
      'type filter input')
        case $table in *\ tsplay*) continue ;; inet\ * | ip\ * | ip6\ *) ;; *) continue ;; esac
        # shellcheck disable=SC2086 # the family and the name
        rules=$(nft -nn list table $table)
        case $rules in *drop* | *reject*) ;; *) continue ;; esac
        for port; do
          if printf '%s\n' "$rules" | grep -Eq "(tcp|th) dport ([{][^}]* )?${port}[ ,].*accept"; then continue; fi
          printf '%s\n' "add table $table" "add chain $table $chain" "insert rule $table $chain tcp dport $port accept comment \"tsplay ssh\""
        done
        ;;
    esac
  done
}

start_nftables() {
  save_tables
  systemctl disable nftables && systemctl start nftables || return
  rules=$(admitting_rules "$@")
  if [ -n "$rules" ]; then
    printf '%s\n' '# Written by tsplay when it enabled nftables. Reset keeps this file.' "$rules" >"$state/admitted"
    nft -f "$state/admitted" || return
  fi
  restore_tables "$state"
}

# ufw.conf decides whether ufw starts at boot.
set_ufw_at_boot() {
  sed -i "s/^ENABLED=.*/ENABLED=$1/" /etc/ufw/ufw.conf
}

start_ufw() {
  for tool in iptables ip6tables; do "$tool" -S 2>/dev/null | sed -n "s/^-P /$tool &/p"; done >"$state/policies"
  ufw --force enable && set_ufw_at_boot no
}

start_firewalld() {
  for port; do firewall-offline-cmd "--add-port=$port/tcp" >/dev/null || return; done
  systemctl unmask firewalld && systemctl disable firewalld && systemctl start firewalld
}

start_timer() {
  set -- /bin/sh "$state/trial.sh" watch "$1" "$$"
  if [ -d /run/systemd/system ]; then
    systemd-run --quiet "--unit=tsplay-firewall-$$" "$@"
  else
    setsid "$@" </dev/null >/dev/null 2>&1 &
  fi
}

undo() {
  claim || return 0
  case $kind in
    ufw)
      ufw disable
      sh "$claimed/policies"
      ;;
    firewalld) systemctl stop firewalld ;;
    nftables)
      systemctl stop nftables
      # Not every distribution's service removes its tables.
      nft list tables | while read -r _ family table; do
        [ -e "$claimed/table $family $table" ] || nft delete table "$family" "$table"
      done
      restore_tables "$claimed"
      ;;
  esac
}

case $1 in
  start)
    kind=$2 seconds=$3 file=$4
    shift 4
    mkdir -m 700 "$state" || exit
    printf '%s\n' "$programs" >"$state/programs"
    if ! { printf '%s\n' "$kind" "$file" >"$state/trial" && : >"$state/id.$$" && cp "$0" "$state/trial.sh" && start_timer "$seconds"; }; then
      rm -rf "$state"
      exit 1
    fi
    case $kind in
      ufw) start_ufw ;;
      firewalld) start_firewalld "$@" ;;
      nftables) start_nftables "$@" ;;
    esac || { undo; exit 1; }
    : >"$state/started"
    ;;
  watch)
    # A slow start has its own time, so that the firewall is not turned off while it is starting.
    waited=0 starting=0
    while [ -e "$state/id.$3" ]; do
      if [ "$waited" -ge "$2" ]; then undo; exit; fi
      sleep 1
      if [ -e "$state/started" ] || [ "$starting" -ge 60 ]; then waited=$((waited + 1)); else starting=$((starting + 1)); fi
    done
    ;;
  confirm)
    claim || { echo undone; exit 0; }
    if [ -e "$claimed/admitted" ]; then cat "$claimed/admitted" >>"$file" || exit; fi
    if [ "$kind" = ufw ]; then set_ufw_at_boot yes; else systemctl enable "$kind"; fi
    ;;
  undo) undo ;;
esac
