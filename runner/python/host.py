"""Runs a module on a host: python -c THIS ARCHIVE ENTRY. The module's arguments are read from stdin as JSON."""

import sys

# Never import from the working directory.
sys.path[:] = [path for path in sys.path if path]

import json
import os
import runpy
import signal
import stat

archive, entry = sys.argv[1:]
del sys.argv[1:]
try:
    found = os.lstat(archive)
except OSError:
    found = None  # type: ignore[assignment]
# Check the owner: a reboot may have removed the file, and another user could have recreated it.
if not found or not stat.S_ISREG(found.st_mode) or found.st_uid != os.geteuid():
    sys.stdout.write('tsplay: no archive')
    sys.exit()

sys.path.insert(0, archive)
# Turn SIGTERM into a normal exit, so that the module removes its temporary files.
signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))

from ansible.module_utils import basic

basic._ANSIBLE_ARGS = getattr(sys.stdin, 'buffer', sys.stdin).read()
basic._ANSIBLE_PROFILE = 'legacy'

modules = []  # type: list
initialize = basic.AnsibleModule.__init__


def remember(module, *args, **options):
    modules.append(module)
    initialize(module, *args, **options)


basic.AnsibleModule.__init__ = remember
try:
    runpy.run_module(entry, {'_module_fqn': entry, '_modlib_path': archive}, '__main__', True)
finally:
    secrets = [value for module in modules for value in getattr(module, 'no_log_values', ())]
    sys.stdout.write('\ntsplay: secrets ' + json.dumps(secrets, default=str) + '\n')
