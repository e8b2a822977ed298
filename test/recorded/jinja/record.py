"""Renders the texts of texts.yaml by ansible-core's own templar and writes what it gives to results.json.

Run it with the Python of an environment that has ansible-core and community.general: python record.py
"""
import json
import os
import pathlib
import sys

os.environ.update(ANSIBLE_DEPRECATION_WARNINGS='false', HOME='/root', TZ='UTC', SOME_VARIABLE='its value')
import yaml
from ansible import release
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import init_plugin_loader
from ansible.template import Templar, trust_as_template

init_plugin_loader()
here = pathlib.Path(__file__).resolve().parent
os.chdir(here)
cases = yaml.safe_load((here / 'texts.yaml').read_text())


def outcome(text, kind):
    templar = Templar(DataLoader(), variables=json.loads(json.dumps(cases['vars'])))
    try:
        if kind == 'conditions':
            value = templar.evaluate_conditional(trust_as_template(text))
        elif kind == 'files':
            value = templar.template(trust_as_template(text), escape_backslashes=False)
        else:
            value = templar.template(trust_as_template(text))
        return {'value': json.loads(json.dumps(value, default=lambda each: list(each) if isinstance(each, (set, tuple)) else str(each)))}
    except Exception as error:  # what it refuses is part of the record
        return {'error': type(error).__name__}


results = {kind: {text: outcome(text, kind) for text in cases[kind]} for kind in ('texts', 'conditions', 'files')}
record = {'ansible-core': release.__version__, **results}
(here / 'results.json').write_text(json.dumps(record, indent=1, ensure_ascii=False) + '\n')
print(sum(len(each) for each in results.values()), 'texts', file=sys.stderr)
