plugin: ansible.builtin.constructed
strict: true
compose: { double: size * 2, loud: label | upper }
groups: { large: size > 4 }
keyed_groups: [{ key: zone, prefix: zone }]
