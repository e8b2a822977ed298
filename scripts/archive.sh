#!/bin/sh
# Packs the built package, its dependencies and the running Node.js into an archive for this machine's architecture, with a checksum.
# Usage: archive.sh [DIRECTORY], by default dist. `npm run archive` builds first.
set -eu
cd "$(dirname "$0")/.."
fail() { echo "archive: $1" >&2; exit 1; }

[ "$(uname -s)" = Linux ] || fail 'the archive is for Linux: build it there'
node=$(node -p process.execPath)
shared=$(node -p 'Object.entries(process.config.variables).some(([name, on]) => name.startsWith("node_shared") && on === true)')
[ "$shared" = false ] || fail "$node needs libraries of this machine: use a Node.js from nodejs.org"
licence=${node%/bin/*}/share/doc/nodejs/LICENSE
[ -f "$licence" ] || licence=${node%/bin/*}/LICENSE
[ -f "$licence" ] || fail "the licence of Node.js is not at $licence: use a Node.js from nodejs.org"

name=$(node -p '"tsplay-" + require("./package.json").version + "-linux-" + process.arch')
out=${1:-dist}
work=$(mktemp -d)
trap 'rm -rf -- "$work"' EXIT
trap 'exit 143' HUP INT TERM
root=$work/$name
mkdir -p "$out" "$root/bin" "$root/libexec"

npm pack --ignore-scripts --loglevel=warn --pack-destination "$work" >/dev/null
tar -xzf "$work"/*.tgz -C "$root" --strip-components=1
cp package-lock.json "$root"
(cd "$root" && npm ci --omit=dev --ignore-scripts --prefer-offline --no-audit --no-fund --loglevel=error >&2)
cp "$node" "$root/libexec/node"
cp "$licence" "$root/libexec/node.LICENSE"
cat >"$root/bin/tsplay" <<'LAUNCHER'
#!/bin/sh
self=$(readlink -f -- "$0") || exit
exec "${self%/bin/*}/libexec/node" "${self%/bin/*}/dist/runner/cli.cjs" "$@"
LAUNCHER
chmod +x "$root/bin/tsplay"

tar -czf "$work/$name.tar.gz" -C "$work" --owner=0 --group=0 --numeric-owner --mode=a+rX,go-w "$name"
(cd "$work" && sha256sum "$name.tar.gz" >"$name.tar.gz.sha256")
mv "$work/$name.tar.gz" "$work/$name.tar.gz.sha256" "$out"
echo "$out/$name.tar.gz"
