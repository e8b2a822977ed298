#!/bin/sh
# The backups stay.
[ ! -e /etc/systemd/system/tsplay-backup.timer ] || systemctl disable --now tsplay-backup.timer
rm -rf /etc/systemd/system/tsplay-backup.timer /etc/systemd/system/tsplay-backup.service /etc/kubernetes/tsplay/backup
systemctl daemon-reload
systemctl reset-failed tsplay-backup 2>/dev/null || true
