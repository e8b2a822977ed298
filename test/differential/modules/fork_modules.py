"""Runs Ansible's modules in a fork of the controller, which is ten times faster than a new Python for each task.

Action plugins and modules are unchanged. Only the packing of a module and the start of its interpreter are left out.
"""
import importlib
import json
import os
import sys
import tempfile

from ansible.executor.module_common import _BuiltModule
from ansible.module_utils import basic
from ansible.module_utils.common.json import Direction, get_module_encoder
from ansible.plugins.action import ActionBase

MARK = b'fork:'
execute_command = ActionBase._low_level_execute_command


def configure_module(action, module_name, module_args, task_vars):
    path = action._shared_loader_obj.module_loader.find_plugin_with_context(module_name, '.py').plugin_resolved_path
    name = os.path.relpath(path, os.environ['PYTHONPATH'])[:-len('.py')].replace('/', '.')
    importlib.import_module(name)
    arguments = json.dumps({'ANSIBLE_MODULE_ARGS': module_args}, cls=get_module_encoder('legacy', Direction.CONTROLLER_TO_MODULE))
    data = MARK + f'{name} {arguments}'.encode()
    return _BuiltModule(b_module_data=data, module_style='new', shebang='#!python', serialization_profile='legacy'), path


def run_module(name, arguments):
    os.chdir(os.path.expanduser('~'))
    sys.stdout, sys.stderr = open(1, 'w', closefd=False), open(2, 'w', closefd=False)
    basic._ANSIBLE_ARGS, basic._ANSIBLE_PROFILE = arguments, 'legacy'
    try:
        sys.modules[name].main()
    except SystemExit:
        pass
    except Exception as error:
        print(json.dumps({'failed': True, 'msg': f'the module crashed: {error!r}'}))
    sys.stdout.flush()


def execute(action, cmd, in_data=None, **options):
    if not (in_data or b'').startswith(MARK):
        return execute_command(action, cmd, in_data=in_data, **options)
    name, arguments = in_data[len(MARK):].split(b' ', 1)
    with tempfile.TemporaryFile() as output:
        pid = os.fork()
        if pid == 0:
            try:
                os.dup2(output.fileno(), 1)
                run_module(name.decode(), arguments)
            finally:
                os._exit(0)
        os.waitpid(pid, 0)
        output.seek(0)
        return {'rc': 0, 'stdout': output.read().decode(errors='surrogateescape'), 'stderr': ''}


def install():
    ActionBase._configure_module = configure_module
    ActionBase._low_level_execute_command = lambda action, cmd, sudoable=True, **options: execute(action, cmd, sudoable=sudoable, **options)
