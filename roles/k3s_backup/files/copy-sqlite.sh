#!/bin/sh
# Copies a SQLite database that is in use, in one read transaction, and checks the copy.
# Usage: copy-sqlite.sh DATABASE DIRECTORY SECONDS writes DIRECTORY/state.db.
# Without arguments, it prints the program that it would use, or nothing.
program=
# VACUUM INTO needs SQLite 3.27, and the method backup Python 3.7.
if sqlite3 -init /dev/null :memory: "VACUUM INTO ':memory:'" >/dev/null 2>&1; then program=sqlite3
elif python3 -I -c 'import sqlite3; sqlite3.Connection.backup' >/dev/null 2>&1; then program=python3
fi
[ $# -gt 0 ] || { echo "$program"; exit 0; }

database=$1 directory=$2 limit=$3
fail() { echo "$1" >&2; exit 1; }
[ -n "$program" ] || fail 'SQLite cannot be copied while k3s runs: install sqlite3'
# SQLite would write its index next to any file.
[ "$(head -c 13 "$database")" = 'SQLite format' ] || fail "$database is not a SQLite database"
umask 077
mkdir -p -- "$directory" && cd -- "$directory" || exit 1

if [ "$program" = sqlite3 ]; then
  # Unlike .backup, this does not start over after each write of k3s.
  verdict=$(timeout "$limit" sqlite3 -init /dev/null -readonly -cmd ".timeout ${limit}000" "$database" "VACUUM INTO 'state.db'" </dev/null &&
    timeout "$limit" sqlite3 -init /dev/null state.db 'PRAGMA integrity_check(3)' </dev/null)
else
  verdict=$(timeout "$limit" python3 -I -c '
import pathlib, sqlite3, sys
try:
    source = sqlite3.connect(pathlib.Path(sys.argv[1]).as_uri() + "?mode=ro", uri=True, timeout=int(sys.argv[2]))
    copy = sqlite3.connect("state.db")
    source.backup(copy, pages=-1)
    source.close()
    print(copy.execute("PRAGMA integrity_check(3)").fetchone()[0])
    copy.close()
except sqlite3.Error as error:
    sys.exit(str(error))' "$database" "$limit")
fi
status=$?
[ "$status$verdict" != 0ok ] || exit 0
rm -f state.db state.db-*
case $status in
  0) fail "the copy of $database is damaged: $verdict" ;;
  124 | 143) fail "the copy of $database took more than $limit s: raise k3s_snapshot_timeout" ;;
  *) fail "$program cannot copy $database" ;;
esac
