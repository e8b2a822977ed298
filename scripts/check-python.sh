#!/bin/sh
# Lints and type-checks runner/python with the tools that scripts/setup-ansible.sh installs.
set -u
cd "$(dirname "$0")/.." || exit
status=0
# E402 is ignored because the programs set their import path before importing.
.lab-ansible/bin/ruff check --quiet --no-cache --select E4,E7,E9,F,B --ignore E402 --output-format concise runner/python || status=1
.lab-ansible/bin/mypy --no-error-summary --cache-dir=/dev/null --check-untyped-defs --follow-imports=skip --ignore-missing-imports runner/python || status=1
exit "$status"
