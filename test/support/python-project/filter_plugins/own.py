def count_call(value, log):
    with open(log, 'a') as file:
        file.write('%s\n' % value)
    return value


def explode(value):
    raise ValueError('no such luck')


class FilterModule:
    def filters(self):
        print('plugins may print')
        return {
            'surround': lambda value, left, right='>': '%s%s%s' % (left, value, right),
            'braces': lambda value: {'text': '{{ %s }}' % value, 'float': 2.0},
            'count_call': count_call,
            'explode': explode,
        }
