#!/bin/sh
# tsc checks types and emits declarations, and esbuild bundles the program. dist is replaced only after a complete build.
set -eu
cd "$(dirname "$0")/.."
staging_dir=$(mktemp -d ./.dist-XXXXXX)
trap 'rm -rf -- "$staging_dir"' EXIT
trap 'exit 143' HUP INT TERM
chmod 755 "$staging_dir"
npx tsc -p tsconfig.build.json --outDir "$staging_dir" &
types=$!
npx tsx scripts/bundle/bundle.ts "$staging_dir/runner" || { wait; exit 1; }
wait "$types"
chmod +x "$staging_dir/runner/cli.cjs"
node "$staging_dir/runner/cli.cjs" man >"$staging_dir/runner/tsplay.1"
# Generate the JSON schemas for editors. The bundled playbooks and inventories reference them in their first line.
for name in playbook:playbooks inventory:inventories; do
  mkdir -p "${name#*:}/.schemas"
  node "$staging_dir/runner/cli.cjs" schema "${name%:*}" >"$staging_dir/schema.json"
  mv "$staging_dir/schema.json" "${name#*:}/.schemas/${name%:*}.schema.json"
done
# Retry, because a concurrent build may recreate dist. Unlike mv, rename never moves the new directory into an existing one.
for try in 1 2 3 4 5; do
  rm -rf dist
  node -e "require('node:fs').renameSync(process.argv[1], 'dist')" "$staging_dir" 2>/dev/null && exit
  sleep "$try"
done
echo 'dist cannot be replaced: something writes to it' >&2
exit 1
