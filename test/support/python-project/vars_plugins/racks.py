from ansible.inventory.host import Host
from ansible.plugins.vars import BaseVarsPlugin


class VarsModule(BaseVarsPlugin):
    def get_vars(self, loader, path, entities):
        return {'rack': 'rack of ' + entity.name for entity in entities if isinstance(entity, Host)}
