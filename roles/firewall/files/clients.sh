#!/bin/sh
# Prints the established TCP connections of the host as "LOCAL:PORT REMOTE:PORT", in the kernel's hexadecimal form. Read-only.
case $(uname -m) in s390x | ppc64) echo big-endian ;; esac
cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | sed -n 's/^ *[0-9]*: \([0-9A-F:]* [0-9A-F:]*\) 01 .*/\1/p'
