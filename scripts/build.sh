#!/bin/sh
# tsc checks types and emits declarations, and esbuild bundles the program. dist is replaced only after a complete build.
set -eu
cd "$(dirname "$0")/.."
new=$(mktemp -d ./.dist-XXXXXX)
trap 'rm -rf -- "$new"' EXIT
trap 'exit 143' HUP INT TERM
chmod 755 "$new"
npx tsc -p tsconfig.build.json --outDir "$new"
npx tsx scripts/bundle/bundle.ts "$new/runner"
chmod +x "$new/runner/cli.cjs" "$new/runner/cli.js"
node "$new/runner/cli.cjs" man >"$new/runner/tsplay.1"
# Generate the JSON schemas for editors. The bundled playbooks and inventories reference them in their first line.
for name in playbook:playbooks inventory:inventories; do
  mkdir -p "${name#*:}/.schemas"
  node "$new/runner/cli.cjs" schema "${name%:*}" >"$new/schema.json"
  mv "$new/schema.json" "${name#*:}/.schemas/${name%:*}.schema.json"
done
# Retry, because a concurrent build may recreate dist. Unlike mv, rename never moves the new directory into an existing one.
for try in 1 2 3 4 5; do
  rm -rf dist
  node -e "require('node:fs').renameSync(process.argv[1], 'dist')" "$new" 2>/dev/null && exit
  sleep "$try"
done
echo 'dist cannot be replaced: something writes to it' >&2
exit 1
