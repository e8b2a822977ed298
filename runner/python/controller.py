"""Serves tsplay's requests with the user's ansible-core. Each message is one line of JSON; process.ts is the client."""

import base64
import collections
import collections.abc
import datetime
import io
import json
import os
import re
import signal
import sys
import zipfile

# Plugins may use stdin and stdout, so move the protocol to separate file descriptors.
incoming = os.fdopen(os.dup(0), encoding='utf-8')
outgoing = os.fdopen(os.dup(1), 'w', encoding='utf-8')
os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
os.dup2(2, 1)
sys.path[:] = [path for path in sys.path if path != os.path.dirname(os.path.realpath(__file__))]
# Before ansible-core 2.19, templates return strings unless native types are enabled.
os.environ['ANSIBLE_JINJA2_NATIVE'] = 'true'

from ansible import constants, release, template
from ansible.parsing import vault
from ansible.parsing.dataloader import DataLoader
from ansible.plugins import loader as plugins
from ansible.utils.collection_loader import AnsibleCollectionConfig
from jinja2 import runtime

files = DataLoader()

# Since 2.19, only strings marked as trusted are rendered. Earlier versions render all strings not marked as unsafe.
if hasattr(template, 'trust_as_template'):
    as_code, as_data = template.trust_as_template, lambda value: value
else:
    from ansible.utils.unsafe_proxy import wrap_var
    as_code, as_data = str, wrap_var


def plain(value):
    """Converts a value to JSON-compatible types. Whole floats are tagged, because JSON.parse reads 8.0 as 8."""
    if value is None or isinstance(value, (bool, int, str)):
        return value
    if isinstance(value, float):
        return {'__tsplay_float': value} if value.is_integer() else value
    if isinstance(value, bytes):
        return value.decode('utf-8', 'replace')
    if isinstance(value, (datetime.date, datetime.time)):
        return value.isoformat()
    if type(value).__name__ in ('EncryptedString', 'AnsibleVaultEncryptedUnicode'):
        return str(value)
    if isinstance(value, collections.abc.Mapping):
        if any(isinstance(key, int) for key in value):
            return {'__tsplay_pairs': [[key if isinstance(key, int) else str(key), plain(inner)] for key, inner in value.items()]}
        return {str(key): plain(inner) for key, inner in value.items()}
    if isinstance(value, collections.abc.Iterable):
        return [plain(inner) for inner in value]
    return str(value)


def send(**message):
    outgoing.write(json.dumps(message, allow_nan=False) + '\n')
    outgoing.flush()


def serve():
    """Serves requests until tsplay sends the answer to a question, and returns that answer."""
    for line in incoming:
        message = json.loads(line, object_hook=lambda each: dict(each.get('__tsplay_pairs', each)))
        if 'request' not in message:
            return message
        before = signal.signal(signal.SIGINT, signal.default_int_handler)
        try:
            send(value=plain(requests[message['request']](**message['with'])))
        except BaseException as error:
            send(error=str(error) or type(error).__name__)
        signal.signal(signal.SIGINT, before)
    sys.exit()


def ask(question, argument=None):
    """Calls back into tsplay, which may send nested requests before it answers."""
    send(question=question, argument=argument)
    return serve().get('value')


class Variables(collections.abc.Mapping):
    """The variables of a task. tsplay computes only those that a plugin reads."""

    def __getitem__(self, name):
        found = ask('variable', name)
        if not found:
            raise KeyError(name)
        return as_data(found[0])

    def __iter__(self):
        return iter(ask('names'))

    def __len__(self):
        return len(ask('names'))


def decrypt(_vault, text, *_args, **_options):
    """Delegates decryption to tsplay, which has the passwords and needs the plain text in order to mask it."""
    clear = ask('decrypt', text.decode() if isinstance(text, bytes) else str(text))
    return base64.b64decode(clear), None, None


def start(collection_paths, module_paths, playbook_dirs):
    if hasattr(plugins, 'init_plugin_loader'):
        plugins.init_plugin_loader(collection_paths)
    AnsibleCollectionConfig.playbook_paths = playbook_dirs
    for path in module_paths:
        plugins.module_loader.add_directory(path)
    files.set_basedir(playbook_dirs[0])
    vault.VaultLib.decrypt_and_get_vault_id = decrypt
    if hasattr(vault, 'VaultSecretsContext'):
        vault.VaultSecretsContext.initialize(vault.VaultSecretsContext([]))
    return {
        'version': release.__version__,
        'interpreter': constants.config.get_config_value('INTERPRETER_PYTHON'),
        'candidates': constants.config.get_config_value('INTERPRETER_PYTHON_FALLBACK'),
    }


def add_folders(folders):
    for folder in folders:
        plugins.add_all_plugin_dirs(folder)


def collections_of(role):
    """Returns the collections that a role searches: the one that contains it, then those in its meta file."""
    own = re.search(r'/ansible_collections/(\w+)/(\w+)/roles/', role)
    paths = [os.path.join(role, 'meta', name) for name in ('main.yml', 'main.yaml')]
    metas = [files.load_from_file(path) or {} for path in paths if os.path.isfile(path)]
    return (['.'.join(own.groups())] if own else []) + [name for meta in metas for name in meta.get('collections') or []]


def options_of(path):
    from ansible.utils.plugin_docs import get_docstring
    options = (get_docstring(path, plugins.fragment_loader, is_module=True)[0] or {}).get('options') or {}
    return {name: {'type': option.get('type', 'str'), 'choices': [str(each) for each in option.get('choices') or []]}
            for key, option in options.items() for name in [key] + list(option.get('aliases') or [])}


def action_groups(collection):
    from ansible.utils.collection_loader._collection_finder import _get_collection_metadata
    try:
        return _get_collection_metadata(collection).get('action_groups') or {}
    except ValueError:
        return {}


def has_group(name):
    collection, _, group = name.rpartition('.')
    return group in action_groups(collection or 'ansible.builtin')


def groups_of(name):
    collection, _, short = name.rpartition('.')
    groups = action_groups(collection) if collection.count('.') == 1 else {}
    return [group for group, members in groups.items() if short in members or name in members]


def find_module(name, collections, role, with_options):
    search = (collections_of(role) if role else []) + collections
    search = search + ['ansible.legacy'] if search else None
    module = plugins.module_loader.find_plugin_with_context(name, mod_type='.py', collection_list=search)
    action = plugins.action_loader.find_plugin_with_context(name, collection_list=search)
    if not module.resolved:
        names = [each for each in module.redirect_list if each.count('.') > 1 and not each.startswith('ansible.builtin.')]
        return {'name': names[-1] if names else name, 'hasAction': action.resolved}
    path = module.plugin_resolved_path
    with open(path, 'rb') as source:
        is_python = re.search(rb'module_utils', source.read()) is not None
    return {
        'name': module.resolved_fqcn or name,
        'path': path,
        'hasAction': action.resolved or bool(module.action_plugin),
        'usesModuleUtils': is_python,
        'groups': groups_of(module.resolved_fqcn or name),
        'options': options_of(path) if with_options else {},
    }


def pack_module(name, path):
    """Extracts the zip of a module and its imports from Ansible's wrapper script, so that all calls can reuse it."""
    from ansible.executor.module_common import modify_module
    built = modify_module(
        module_name=name, module_path=path, module_args={}, templar=template.Templar(loader=files),
        task_vars={'ansible_python_interpreter': 'python3'}, module_compression='ZIP_DEFLATED')
    script = built[0] if isinstance(built, tuple) else built.b_module_data
    found = re.search(rb'UEsDB[A-Za-z0-9+/=]{1000,}', script)
    if not found:
        raise ValueError('it is not a Python module that imports ansible.module_utils')
    members = zipfile.ZipFile(io.BytesIO(base64.b64decode(found.group()))).namelist()
    own = [each for each in members if '/module_utils/' not in each and not each.endswith('/__init__.py')]
    return {'archive': found.group(), 'entry': own[-1][:-len('.py')].replace('/', '.')}


def has_plugin(kind, name):
    if kind == 'lookup':
        return plugins.lookup_loader.has_plugin(name)
    environment = template.Templar(loader=files).environment
    try:
        return (environment.filters if kind == 'filter' else environment.tests)[name] is not None
    except Exception as error:
        # The exception for a missing plugin varies by version. A plugin that fails to import is recognized by its cause.
        if isinstance(error.__cause__ or error.__context__, (ImportError, SyntaxError)) and 'ansible_collections' not in str(error):
            raise
        return False


def call_function(kind, name, value, positional, named):
    if not re.fullmatch(r'[\w.]+', name):
        raise ValueError('this is not the name of a plugin')
    variables = as_data({'tsplay_call': [value, positional, named]})
    text = '{{ [tsplay_call[0] %s %s(*tsplay_call[1], **tsplay_call[2])] }}' % ('|' if kind == 'filter' else 'is', name)
    resolve = runtime.Context.resolve_or_missing

    def resolve_in_task(context, key):
        found = resolve(context, key)
        return Variables().get(key, found) if found is runtime.missing else found

    # A plugin with `pass_context` reads the variables of the task. Ansible's templar takes only a dict, which cannot be lazy.
    runtime.Context.resolve_or_missing = resolve_in_task
    try:
        return template.Templar(loader=files, variables=variables).template(as_code(text))[0]
    finally:
        runtime.Context.resolve_or_missing = resolve


def call_lookup(name, terms, options, folders):
    variables = collections.ChainMap({'ansible_search_path': folders}, Variables())  # type: ignore[arg-type]
    plugin = plugins.lookup_loader.get(name, loader=files, templar=template.Templar(loader=files, variables=variables))
    return plugin.run(as_data(terms), variables=variables, **as_data(options))


def revive(value):
    """Converts a serialized inventory variable into Ansible's types: vaulted, unsafe or template."""
    if isinstance(value, dict):
        if '__ansible_vault' in value:
            return as_data(decrypt(None, value['__ansible_vault'])[0].decode())
        if '__ansible_unsafe' in value:
            return as_data(value['__ansible_unsafe'])
        return {key: revive(inner) for key, inner in value.items()}
    if isinstance(value, list):
        return [revive(inner) for inner in value]
    return as_code(value) if isinstance(value, str) else value


def read_inventory(name, path, sources, hosts, groups):
    """Runs an inventory plugin on top of the earlier sources. Returns all groups and the variables that it set."""
    from ansible.inventory.data import InventoryData
    plugins.add_all_plugin_dirs(os.path.dirname(path))
    plugin = plugins.inventory_loader.get(name)
    if plugin is None:
        return None
    if not plugin.verify_file(path):
        raise ValueError('it does not accept the name of this file; see ansible-doc -t inventory ' + name)
    data = InventoryData()
    data.processed_sources = sources
    for group in groups:
        data.add_group(group)
    for host in hosts:
        data.add_host(host)
    for group, parts in groups.items():
        for child in parts['children']:
            data.groups[group].add_child_group(data.groups[child])
        for host in parts['hosts']:
            data.groups[group].add_host(data.hosts[host])
        data.groups[group].vars.update(revive(parts['vars']))
    for host, variables in hosts.items():
        data.hosts[host].vars.update(revive(variables))
    before = {id(each): dict(each.vars) for each in [*data.hosts.values(), *data.groups.values()]}
    data.current_source = path
    plugin.parse(data, files, path, cache=True)
    if getattr(plugin, '_cache', None):
        plugin.update_cache_if_changed()

    def new_variables(owner):
        old = before.get(id(owner), {})
        return {key: value for key, value in owner.vars.items()
                if (key not in old or old[key] is not value) and key not in ('inventory_file', 'inventory_dir')}

    answer = {key: {'hosts': [host.name for host in group.hosts], 'children': [child.name for child in group.child_groups],
                    'vars': new_variables(group)} for key, group in data.groups.items()}
    answer['all']['hosts'] = list(data.hosts)
    return dict(answer, _meta={'hostvars': {key: new_variables(host) for key, host in data.hosts.items()}})


def read_variables(folder, hosts, groups):
    """Runs the vars plugins, except host_group_vars and sops, which tsplay implements itself."""
    from ansible.inventory.group import Group
    from ansible.inventory.host import Host
    from ansible.vars import plugins as vars_plugins
    # Newer releases lack this function, which also calls the former entry points of a plugin.
    get_plugin_vars = getattr(vars_plugins, 'get_plugin_vars', lambda loader, plugin, *args: plugin.get_vars(loader, *args))
    own = ('host_group_vars', 'ansible.builtin.host_group_vars', 'community.sops.sops')
    enabled = {name: plugins.vars_loader.get(name) for name in constants.VARIABLE_PLUGINS_ENABLED if name and name not in own}
    for name, plugin in enabled.items():
        if plugin is None:
            raise ValueError('%s is enabled, but not installed' % name)
    chosen = [plugin for plugin in plugins.vars_loader.all() if plugin._load_name not in [*own, *enabled]
              and not getattr(plugin, 'REQUIRES_ENABLED', getattr(plugin, 'REQUIRES_WHITELIST', False))]

    def variables(entity):
        return {key: value for plugin in [*chosen, *enabled.values()]
                for key, value in get_plugin_vars(files, plugin, folder, [entity]).items()}

    return {'hosts': {name: variables(Host(name)) for name in hosts}, 'groups': {name: variables(Group(name)) for name in groups}}


def collection_folders():
    return list(AnsibleCollectionConfig.collection_paths)


requests = {function.__name__: function for function in (
    start, add_folders, find_module, pack_module, has_plugin, call_function, call_lookup, read_inventory, read_variables,
    has_group, collection_folders)}

# Ctrl-C interrupts only a running request. The process stays alive, because tsplay may still be finishing tasks.
signal.signal(signal.SIGINT, signal.SIG_IGN)
serve()
