#!/bin/sh
# npm runs this after installing the dependencies of a checkout, including the unbuilt clone that it makes for a git URL.
# The build is skipped if the development dependencies are not installed.
set -eu
cd "$(dirname "$0")/.."
case ${npm_config_global:-}:$PWD in
  true:*/_cacache/tmp/*)
    # npm would link the command to this directory and then delete the directory (github.com/npm/cli/issues/6984).
    echo 'npm cannot install a git URL globally if the package needs a build. Pack it first:' >&2
    echo '  npm pack --allow-git=all GIT_URL && npm install -g --ignore-scripts ./tsplay-*.tgz' >&2
    exit 1
    ;;
esac
if [ -d node_modules/typescript ] && [ ! -e dist/runner/program.cjs ]; then
  npm run --silent build >&2
fi
