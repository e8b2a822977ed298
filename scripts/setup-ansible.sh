#!/bin/sh
# Installs ansible-core and four collections from PyPI into .lab-ansible/, for the tests of Python modules and plugins,
# and the linter and the type checker for runner/python.
set -eu
cd "$(dirname "$0")/.."

if cmp -s scripts/setup-ansible.sh .lab-ansible/installed; then exit 0; fi
rm -rf .lab-ansible
if ! python3 -c 'import sys; sys.exit(sys.version_info < (3, 15))' || ! python3 -m venv .lab-ansible; then
  echo 'missing: python3 must be Python 3.15 with venv. pyenv and uv read that from .python-version' >&2
  exit 1
fi

python=.lab-ansible/bin/python
export PIP_DISABLE_PIP_VERSION_CHECK=1
"$python" -m pip install --quiet --no-compile ansible-core==2.22.1 ruff==0.17.9 mypy==2.5.0
# The package ansible has ninety collections; unpacking all of them would take longer than the tests.
"$python" -m pip download --quiet --no-deps --dest .lab-ansible ansible==15.1.0
"$python" - .lab-ansible/ansible-*.whl <<'PYTHON'
import sys, sysconfig, zipfile
names = ('ansible/posix', 'community/crypto', 'community/general', 'kubernetes/core')
wanted = tuple('ansible_collections/%s/' % name for name in names)
wheel = zipfile.ZipFile(sys.argv[1])
wheel.extractall(sysconfig.get_path('purelib'), [name for name in wheel.namelist() if name.startswith(wanted)])
PYTHON
rm .lab-ansible/ansible-*.whl
cp scripts/setup-ansible.sh .lab-ansible/installed
