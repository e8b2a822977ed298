#!/bin/sh
# checkout.sh DIRECTORY [COMMIT]: prints the commit of the checkout, and then COMMIT if the checkout lacks it.
git -C "$1" rev-parse --verify --quiet HEAD 2>/dev/null || exit 0
case $2 in '' | *[!0-9a-f]*) exit 0 ;; esac
# A shallow clone lacks older commits too.
[ "$(git -C "$1" rev-parse --is-shallow-repository)" != true ] || exit 0
git -C "$1" merge-base --is-ancestor "$2" HEAD 2>/dev/null || printf '%s\n' "$2"
