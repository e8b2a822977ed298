import getpass
import os
import sys
import time

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.note_text import line

module = AnsibleModule(
    argument_spec={
        'path': {'type': 'path', 'required': True},
        'text': {'type': 'str', 'default': ''},
        'token': {'type': 'str', 'no_log': True},
        'then': {'type': 'str', 'choices': ['crash', 'fail', 'hang', 'warn']},
    },
    supports_check_mode=True,
)
path, then = module.params['path'], module.params['then']
if then == 'crash':
    raise RuntimeError('cannot use %s' % module.params['token'])
if then == 'fail':
    module.fail_json(msg='no note today', reason=7)
if then == 'warn':
    module.warn('the note is short')
if then == 'hang':
    open(os.path.join(module.tmpdir, 'draft'), 'w').close()
    time.sleep(600)
before = open(path).read() if os.path.exists(path) else ''
after = line(module.params['text'])
if before != after and not module.check_mode:
    with open(path, 'w') as file:
        file.write(after)
where = {}
if os.environ.get('NOTE_WHERE'):
    where = {'user': getpass.getuser(), 'python': sys.executable, 'archive': sys.path[0], 'mode': oct(os.stat(sys.path[0]).st_mode)}
module.exit_json(
    changed=before != after,
    stdout='one\ntwo',
    colour=os.environ.get('NOTE_COLOUR'),
    diff={'before': before, 'after': after},
    ansible_facts={'note_length': len(after), 'note_template': '{{ 6 * 7 }}', 'own_variable': 'from the host'},
    **where
)
