from ansible.module_utils.basic import AnsibleModule

module = AnsibleModule(argument_spec={'name': {'type': 'str'}, 'log': {'type': 'path'}})
if module.params['log']:
    with open(module.params['log'], 'a') as log:
        log.write(module.params['name'] + '\n')
module.exit_json(changed=True, greeting='hello ' + module.params['name'])
