#!/bin/sh
# Loads a table on trial. After SECONDS, the host loads the saved table again, which a confirmed trial has replaced by then.
# Usage: api-trial.sh start FILE SECONDS <TABLE | end FILE
PATH=$PATH:/usr/sbin:/sbin
export PATH
unit=tsplay-api-trial
# shellcheck disable=SC2016 # for the shell of the timer to expand
load_saved='{ echo table inet tsplay-web; echo delete table inet tsplay-web; [ ! -e "$0" ] || cat "$0"; } | /usr/sbin/nft -f -'

systemctl stop "$unit.timer" 2>/dev/null
case $1 in
  start)
    systemd-run --quiet --collect "--unit=$unit" "--on-active=$3" --timer-property=AccuracySec=1s \
      --timer-property=RemainAfterElapse=no /bin/sh -c "$load_saved" "$2" </dev/null && nft -f -
    ;;
  end) sh -c "$load_saved" "$2" ;;
esac
