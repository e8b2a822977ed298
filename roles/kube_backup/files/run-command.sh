#!/bin/sh
# Runs cluster_backup_command. A failure stays in the file `failure`, for tsplay status, until a later run succeeds.
# Usage: run-command.sh BACKUP_DIRECTORY
home=${0%/*}
umask 077
limit=$(cat "$home/timeout") || exit
# systemd sets no HOME, where rclone and restic keep their files. The output may have credentials, so it stays out of the journal.
# shellcheck disable=SC2016 # the inner shell expands them
HOME=~root timeout -k 10 "$limit" sh -ec 'cd /; . "$0/credentials"; exec sh -e "$0/command" "$1"' "$home" "$1" </dev/null >"$home/output" 2>&1
status=$?
case $status in
  0) exec rm -f -- "$home/failure" "$home/failure.log" ;;
  124) reason="took more than $limit s" ;;
  137) reason="was killed, or took more than $limit s" ;;
  *) reason="ended with exit code $status" ;;
esac
mv -- "$home/output" "$home/failure.log"
echo "cluster_backup_command $reason: see $home/failure.log" | tee "$home/failure" >&2
