#!/bin/sh
# Prepares a fresh clone: installs the npm packages, and runs the build.
set -eu
cd "$(dirname "$0")/.."

major=$(node --version 2>/dev/null | sed 's/^v\([0-9]*\).*/\1/')
if [ "${major:-0}" -lt 26 ]; then
  echo "missing: Node.js 26 or newer (found: $(node --version 2>/dev/null || echo none))" >&2
  exit 1
fi

if ! cmp -s package-lock.json node_modules/.tsplay-lock 2>/dev/null; then
  npm ci --ignore-scripts --no-audit --no-fund
  cp package-lock.json node_modules/.tsplay-lock
fi

npm run --silent build
