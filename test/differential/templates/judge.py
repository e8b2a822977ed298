"""Reads a JSON list of cases from stdin, renders each as Ansible renders a template file, and prints the results as JSON."""
import json
import sys

import jinja2
import yaml
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import init_plugin_loader
from ansible.template import Templar, trust_as_template


def render(case):
    # Templates are read from the case, not from the disk.
    jinja2.FileSystemLoader.get_source = lambda _loader, _environment, name: (case['files'][name], name, lambda: False)
    templar = Templar(DataLoader(), variables=yaml.safe_load(case['variables']))
    try:
        return {'text': str(templar.template(trust_as_template(case['text']), escape_backslashes=False))}
    except Exception as error:
        return {'error': str(error)}


init_plugin_loader()
json.dump([render(case) for case in json.load(sys.stdin)], sys.stdout)
