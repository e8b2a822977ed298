/** Equivalent source text in both languages. */
export interface Pair {
  readonly jinja: string
  readonly javascript: string
}

/** The variables that the expressions refer to. */
export const variables = {
  inventory_hostname: 'web-1',
  group_names: ['server', 'web'],
  state: 'present',
  port: 8443,
  packages: ['curl', 'gnupg', 'ca-certificates'],
  result: { rc: 0, stdout: 'v1.2.3\n', changed: false },
  version: '1.10.2',
  vhosts: Array.from({ length: 20 }, (_, index) => ({
    name: `site-${index}.example.com`,
    port: 8000 + index,
    tls: index % 2 === 0,
    aliases: [`www.site-${index}.example.com`, `site-${index}.example.org`],
  })),
}

/** Typical task conditions. */
export const conditions: readonly Pair[] = [
  { jinja: "state == 'present'", javascript: "state === 'present'" },
  {
    jinja: "result.rc == 0 and 'v1' in result.stdout",
    javascript: "result.rc === 0 && result.stdout.includes('v1')",
  },
  {
    jinja: "'server' in group_names and port > 1024",
    javascript: "group_names.includes('server') && port > 1024",
  },
  {
    jinja: 'packages | length > 2 or not result.changed',
    javascript: 'packages.length > 2 || !result.changed',
  },
  { jinja: 'missing is not defined', javascript: 'vars.missing === undefined' },
]

/** Typical argument values with templates. */
export const texts: readonly Pair[] = [
  {
    jinja: '/etc/{{ state }}/{{ inventory_hostname }}.conf',
    javascript: '/etc/<%= state %>/<%= inventory_hostname %>.conf',
  },
  { jinja: "{{ packages | join(',') }}", javascript: "<%= packages.join(',') %>" },
  { jinja: '{{ result.stdout | trim | upper }}', javascript: '<%= result.stdout.trim().toUpperCase() %>' },
  {
    jinja: "{{ 'https' if port == 8443 else 'http' }}",
    javascript: "<%= port === 8443 ? 'https' : 'http' %>",
  },
]

/** A web server configuration template: twenty sites, each with a condition and an inner loop. */
export const file: Pair = {
  jinja: `# {{ inventory_hostname }}
{% for host in vhosts %}
server {
  listen {{ host.port }}{% if host.tls %} ssl{% endif %};
  server_name {{ host.name }}{% for alias in host.aliases %} {{ alias }}{% endfor %};
  root /srv/{{ host.name | replace('.', '_') }};
}
{% endfor %}
`,
  javascript: `# <%= inventory_hostname %>
<% for (const host of vhosts) { -%>
server {
  listen <%= host.port %><% if (host.tls) { %> ssl<% } %>;
  server_name <%= host.name %><% for (const alias of host.aliases) { %> <%= alias %><% } %>;
  root /srv/<%= host.name.replaceAll('.', '_') %>;
}
<% } -%>
`,
}
