#!/bin/sh
# Usage: remove-timer.sh SCRIPTS_DIRECTORY. The backups stay.
set -e
[ ! -e /etc/systemd/system/tsplay-backup.timer ] || systemctl disable --no-reload --now tsplay-backup.timer
systemctl stop tsplay-backup.service 2>/dev/null || true
rm -rf /etc/systemd/system/tsplay-backup.timer /etc/systemd/system/tsplay-backup.service /var/lib/systemd/timers/stamp-tsplay-backup.timer "$1"
systemctl daemon-reload
systemctl reset-failed tsplay-backup 2>/dev/null || true
