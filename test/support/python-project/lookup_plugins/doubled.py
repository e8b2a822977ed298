from ansible.plugins.lookup import LookupBase


class LookupModule(LookupBase):
    def run(self, terms, variables=None, times=2):
        return [self._templar.template(variables[term]) * times for term in terms]
