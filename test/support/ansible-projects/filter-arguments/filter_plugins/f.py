from jinja2 import pass_context


@pass_context
def with_host(context, value):
    return '%s@%s' % (value, context['inventory_hostname'])


def next_ports(mapping):
    return {key + 1: value for key, value in mapping.items()}


class FilterModule:
    def filters(self):
        return {'with_host': with_host, 'next_ports': next_ports}
