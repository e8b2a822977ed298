from ansible.module_utils.basic import AnsibleModule

module = AnsibleModule(argument_spec={'word': {'type': 'str'}})
module.exit_json(word=module.params['word'])
