# What Jinja gives in Ansible: `npm run record` has ansible-core render each text and writes results.json.
vars:
  n: 3
  f: 2.5
  whole: 2.0
  yes_: true
  no_: false
  nothing: null
  empty: ''
  s: Hello World
  path: /srv/app/config.tar.gz
  lines: "one\ntwo\n\nfour\n"
  quoted: it's "so"
  umlaut: Grüße
  list: [3, 1, 2, 2]
  words: [beta, Alpha, gamma, alpha]
  nested: [[1, [2, 3]], [4, null]]
  map: { b: 1, a: { c: [1, 2] }, items: kept }
  other: { a: { d: 4 }, b: [1] }
  hosts:
    - { name: web1, up: true, port: 80, tags: [a, b], addr: { ip: 10.0.0.1 } }
    - { name: db1, up: false, port: 5432, tags: [], addr: { ip: 10.0.0.2 } }
    - { name: Web2, up: true, port: 8080, tags: [c] }
  result: { rc: 0, changed: true, failed: false, stdout: "a\nb", stdout_lines: [a, b] }
  skipped_result: { changed: false, skipped: true }
  loop_result: { changed: true, results: [{ changed: true, item: 1 }, { changed: false, item: 2 }] }
  version: 1.10.2
  long: The quick brown fox jumps over the lazy dog and runs through the forest until it reaches the river bank
  json_text: '{"a": [1, 2.5, null, true]}'
  yaml_text: "a: 1\nb: [x, y]\n"
  url: https://user:pw@example.com:8443/a/b?x=1&y=2#top
  cidr: 192.168.10.0/24
texts:
  # values and types
  - '{{ n }}'
  - '{{ f }}'
  - '{{ whole }}'
  - '{{ nothing }}'
  - 'a{{ nothing }}b'
  - 'x={{ yes_ }}'
  - '{{ list }}'
  - 'x {{ list }} {{ map }}'
  - '{{ [1, "a", none, true, 1.5] }} '
  - "{{ {'a': quoted} }} "
  - '{{ n + 1 }}'
  - '{{ n / 2 }}'
  - '{{ 4 / 2 }}'
  - 'x{{ 4 / 2 }}'
  - '{{ 7 // 2 }} {{ -7 // 2 }} {{ 7 % 3 }} {{ -7 % 3 }} {{ 2 ** 10 }}'
  - '{{ 1.0 + 1 }} {{ 0.1 + 0.2 }} {{ 1e3 }} {{ 1000000 * 1000000 }}'
  - "{{ 'a' + 'b' }} {{ 'a' * 3 }} {{ [1] + [2] }} {{ 'a' ~ 1 ~ none }}"
  - '{{ "%s-%03d" % (s, n) }}'
  - '{{ "%s" % s }} {{ "%.2f" | format(f) }} {{ "%5s|%-5s|" | format(1, 2) }}'
  - "{{ '{} and {:>5} {x}'.format(1, 2, x=3) }}"
  - '{{ s[0] }}{{ s[-1] }}{{ s[0:5] }}{{ s[::-1] }}{{ list[1:] }}{{ list[:-1] }}{{ list[::2] }}'
  - '{{ map.b }} {{ map["a"]["c"][0] }} {{ map.a.c.1 }} {{ hosts[0].name }}'
  - "{{ map['items'] }} {{ map.items() | length }}"
  - '{{ "yes" if yes_ else "no" }}'
  - '{{ "yes" if no_ }}'
  - 'x{{ "yes" if no_ }}y'
  - '{{ undefined_one }}'
  - '{{ undefined_one.a.b | default("d") }}'
  - '{{ undefined_one | default }}|'
  - '{{ empty | default("d") }}|{{ empty | default("d", true) }}|{{ nothing | default("d") }}'
  - '{{ map.nope | default(omitted_too | default("deep")) }}'
  - '{{ map.nope }}'
  - '{{ 1 < 2 < 3 }} {{ 1 == 1.0 }} {{ "1" == 1 }} {{ true == 1 }} {{ [1, 2] == [1, 2] }} {{ "a" < "b" }}'
  - "{{ 'x' in 'xyz' }} {{ 3 in list }} {{ 'b' in map }} {{ 'q' not in map }}"
  - '{{ not yes_ }} {{ yes_ and n }} {{ no_ or "d" }} {{ empty or none }}'
  - "{{ 'a\\nb' }}"
  - "{{ 'tab\\there' | length }}"
  - '{{ -n }} {{ +n }} {{ -n | abs }} {{ (-n) | abs }}'
  - '{{ "1" "2" }}'
  - "{{ (1, 2) }} {{ {'a': 1}.a }}"
  - '{{ True }} {{ None }} {{ False }}'
  - '{{ list | length + 1 }}'
  - '{{ range(3) | list }} {{ range(1, 10, 3) | list }}'
  # text
  - '{{ s | upper }} {{ s | lower }} {{ s | capitalize }} {{ "hello wORLD foo-bar" | title }}'
  - '{{ s | replace("o", "0") }} {{ s | replace("o", "0", 1) }} {{ "  a  " | trim }}| {{ "xax" | trim("x") }}'
  - '{{ lines | indent(2) }}'
  - '{{ lines | indent(width=2, first=true) }}'
  - '{{ lines | indent(4, true, true) }}'
  - '{{ s | center(21) }}|'
  - '{{ long | truncate(20) }} {{ long | truncate(20, true) }} {{ "abc" | truncate(2) }}'
  - '{{ long | wordwrap(20) }}'
  - '{{ long | wordcount }}'
  - '{{ quoted | quote }} {{ "a b" | quote }} {{ "ab" | quote }} {{ "" | quote }}'
  - '{{ "<a href=1>x & y</a>" | escape }} {{ "<b>x</b>  y" | striptags }}'
  - '{{ "a b/c?ü" | urlencode }} {{ {"a": 1, "b": "x y"} | urlencode }}'
  - '{{ url | urlsplit }}'
  - '{{ url | urlsplit("hostname") }} {{ url | urlsplit("port") }}'
  - '{{ "a,b,,c" | split(",") }} {{ " a  b c " | split }} {{ "a:b:c" | split(":", 1) }}'
  - "{{ 'a.b.c'.split('.') }} {{ 'a.b.c'.rsplit('.', 1) }} {{ ' x '.strip() }} {{ 'abc'.startswith('a') }}"
  - "{{ 'a-b'.partition('-') }} {{ 'x'.zfill(3) }} {{ 'a\tb'.split() }} {{ 'ab'.find('b') }} {{ 'aab'.count('a') }}"
  - "{{ 'Hello'.upper() }} {{ ','.join(['a', 'b']) }} {{ 'v1.2'.lstrip('v') }} {{ 'one two'.title() }} {{ 'a'.ljust(3) }}|"
  - "{{ lines.splitlines() }}"
  - '{{ "hello" | comment }}'
  - '{{ lines | comment("c") }}'
  - '{{ "x" | comment("cblock") }}'
  - '{{ "x" | comment("xml") }}'
  - '{{ "x" | comment(decoration="! ") }}'
  - '{{ "x" | comment("plain", prefix="#######\n#", postfix="#\n#######") }}'
  - '{{ s | reverse }} {{ s | first }} {{ s | last }} {{ s | length }} {{ s | list | join("-") }}'
  - '{{ n | string }}{{ whole | string }}{{ none | string }}{{ list | string }}'
  # numbers and truth
  - '{{ "7" | int + 1 }} {{ "x" | int }} {{ "x" | int(9) }} {{ "2.9" | int }} {{ "0x1f" | int(base=16) }} {{ f | int }} {{ true | int }}'
  - '{{ "2.5" | float }} {{ "x" | float }} {{ n | float }} {{ "3" | float }}'
  - '{{ f | round }} {{ 3.5 | round }} {{ 2.567 | round(2) }} {{ 2.1 | round(0, "ceil") }} {{ 2.9 | round(method="floor") | int }}'
  - '{{ "yes" | bool }} {{ "no" | bool }} {{ "true" | bool }} {{ 1 | bool }} {{ 0 | bool }} {{ "on" | bool }} {{ none | bool }}'
  - '{{ n | ternary("a", "b") }} {{ nothing | ternary("a", "b") }} {{ nothing | ternary("a", "b", "c") }}'
  - '{{ 1024 | human_readable }} {{ 10485760 | human_readable(unit="K") }} {{ "10.00 KB" | human_to_bytes }} {{ "1M" | human_to_bytes }}'
  - '{{ 2000 | filesizeformat }} {{ 2048 | filesizeformat(true) }}'
  - '{{ 8 | log(2) }} {{ 2 | pow(3) }} {{ 27 | root(3) | round }}'
  - '{{ n | type_debug }} {{ f | type_debug }} {{ s | type_debug }} {{ list | type_debug }} {{ map | type_debug }} {{ nothing | type_debug }} {{ yes_ | type_debug }}'
  # lists
  - '{{ list | sort }} {{ list | sort(reverse=true) }} {{ words | sort }} {{ words | sort(case_sensitive=true) }}'
  - '{{ hosts | sort(attribute="port") | map(attribute="name") | list }}'
  - '{{ list | unique }} {{ words | unique }} {{ words | map("lower") | unique }} {{ list | union([9, 3]) }} {{ list | difference([2]) }} {{ list | intersect([1, 2]) }} {{ [1, 2] | symmetric_difference([2, 3]) }}'
  - '{{ list | min }} {{ list | max }} {{ list | sum }} {{ hosts | sum(attribute="port") }} {{ hosts | max(attribute="port") }}'
  - '{{ list | first }} {{ list | last }} {{ list | join(",") }} {{ hosts | join(", ", attribute="name") }}'
  - '{{ nested | flatten }} {{ nested | flatten(levels=1) }} {{ nested | flatten(skip_nulls=false) }}'
  - '{{ hosts | map(attribute="name") | list }} {{ hosts | map(attribute="addr.ip", default="-") | list }}'
  - '{{ hosts | selectattr("up") | map(attribute="name") }} {{ hosts | rejectattr("up") | map(attribute="name") }}'
  - '{{ hosts | selectattr("port", ">", 100) | map(attribute="name") | list }} {{ hosts | selectattr("addr", "defined") | list | length }}'
  - '{{ hosts | selectattr("name", "match", "web") | map(attribute="name") | list }} {{ hosts | selectattr("tags", "contains", "a") | list | length }}'
  - '{{ list | select("odd") | list }} {{ list | reject("odd") | list }} {{ ["", "a"] | select | list }} {{ words | select("match", "^[a-z]") | list }}'
  - '{{ list | map("string") | map("regex_replace", "^", "n") | list }} {{ words | map("upper") | join }}'
  - '{{ [1, 2, 3, 4, 5] | batch(2) | list }} {{ [1, 2, 3] | batch(2, 0) | list }} {{ [1, 2, 3, 4, 5] | slice(2) | list }}'
  - '{{ hosts | groupby("up") | length }} {{ hosts | groupby("up") | map("first") | list }}'
  - '{{ [1, 2] | zip(["a", "b", "c"]) | list }} {{ [1, 2] | zip_longest(["a"], fillvalue="-") | list }} {{ [1, 2] | product(["a", "b"]) | list }}'
  - '{{ [1, 2, 3] | combinations(2) | list }} {{ [1, 2] | permutations | list }}'
  - '{{ hosts | subelements("tags") | map("last") | list }} {{ hosts | subelements("nope", skip_missing=True) }}'
  - '{{ list | reverse | list }} {{ [] | first | default("none") }} {{ [[1, 2], [3]] | sum(start=[]) }}'
  - '{{ 60 | random(seed="node-1") }} {{ 60 | random(seed="web.example.com", start=5) }} {{ 59 | random(1, 5, seed=7) }}'
  - '{{ ["a", "b", "c", "d"] | random(seed="x") }} {{ [1, 2, 3, 4, 5, 6] | shuffle(seed="y") }} {{ 1000000 | random(seed=123456789012) }}'
  # mappings
  - '{{ map | combine(other) }}'
  - '{{ map | combine(other, recursive=true) }}'
  - '{{ {"l": [1, 2]} | combine({"l": [2, 3]}, list_merge="append_rp") }} {{ {"l": [1]} | combine({"l": [2]}, list_merge="prepend") }}'
  - '{{ other | dict2items }} {{ [{"key": "a", "value": 1}] | items2dict }} {{ {"a": 1} | dict2items(key_name="k", value_name="v") }}'
  - '{{ {"b": 1, "A": 2, "c": 0} | dictsort }} {{ {"b": 1, "a": 2} | dictsort(by="value") }} {{ {"b": 1, "a": 2} | dictsort(reverse=true) }}'
  - '{{ "b" | extract(map) }} {{ ["a", "b"] | map("extract", {"a": 1, "b": 2}) | list }} {{ "a" | extract(map, "c") }}'
  - '{{ map.get("b") }} {{ map.get("zz", 5) }} {{ map.keys() | list }} {{ other.values() | list }}'
  # regular expressions
  - "{{ s | regex_replace('o', '0') }} {{ 'a1b22' | regex_replace('([a-z])(\\d+)', '\\2\\1') }}"
  - "{{ 'foo.bar' | regex_replace('^(?P<x>\\w+)\\..*$', '\\g<x>') }}"
  - "{{ version | regex_search('[0-9]+') }} {{ version | regex_search('(\\d+)\\.(\\d+)', '\\1', '\\2') }} {{ s | regex_search('zz') }}"
  - "{{ 'a1 b2' | regex_findall('[a-z]\\d') }} {{ 'a1 b2' | regex_findall('([a-z])(\\d)') }} {{ 'ABC' | regex_search('b', ignorecase=True) }}"
  - "{{ 'a.b*c d-e/f' | regex_escape }}"
  - "{{ lines | regex_replace('^', '> ', multiline=True) }}"
  # encodings
  - "{{ umlaut | b64encode }} {{ umlaut | b64encode | b64decode }}"
  - "{{ 'x' | hash('sha256') }} {{ 'x' | md5 }} {{ 'x' | checksum }} {{ 'x' | to_uuid }}"
  - '{{ map | to_json }}'
  - 'x {{ map | to_json }} {{ umlaut | to_json }} {{ [1.0, 2.5, none] | to_json }}'
  - '{{ map | to_nice_json }}'
  - '{{ map | to_nice_json(indent=2) }}'
  - '{{ map | to_json(indent=2, sort_keys=true) }}'
  - '{{ json_text | from_json }} {{ yaml_text | from_yaml }} {{ (json_text | from_json).a[1] }}'
  - '{{ map | to_yaml }}'
  - '{{ map | to_nice_yaml }}'
  - '{{ map | to_nice_yaml(indent=2) }}'
  - '{{ hosts | to_nice_yaml(indent=2, sort_keys=false) }}'
  - '{{ hosts | to_yaml }}'
  - '{{ {"a": long, "b": [long, "x"], "c": {"d": long ~ " " ~ long}} | to_nice_yaml }}'
  - '{{ {"a": [long, long, long], "k": {"x": [1, 2, [3, 4]]}} | to_yaml }}'
  - '{{ {"a": "yes", "b": "1", "c": "1.5", "d": "null", "e": "", "f": " x", "g": "a: b", "h": "#x", "i": "-", "j": "- x", "k": "x #y", "l": "@a", "m": "2001-01-01", "n": "0x1f", "o": "012", "p": "1:30", "q": "~"} | to_nice_yaml }}'
  - '{{ {"a": lines, "b": "tab\there", "c": quoted, "d": umlaut, "e": "it''s", "f": "a\n b"} | to_nice_yaml }}'
  - '{{ {"a": 1.0, "b": 2.5, "c": true, "d": none, "e": [], "f": {}, "g": [[]], "h": [[1, 2], {"x": 1}]} | to_nice_yaml }}'
  - '{{ s | to_yaml }}|{{ n | to_yaml }}|{{ [] | to_yaml }}|{{ "1" | to_yaml }}'
  - '{{ {"x:y": 1, "a b": 2, "1": 3, "yes": 4} | to_nice_yaml }}'
  # paths
  - '{{ path | basename }} {{ path | dirname }} {{ path | splitext }} {{ "/a/b/" | basename }}| {{ "/a/b/" | dirname }} {{ "x" | dirname }}|'
  - '{{ ["/a", "b", "c/"] | path_join }} {{ ["a", "/b"] | path_join }} {{ "/a/../b//c/" | normpath }} {{ "/a/b/c" | relpath("/a") }}'
  - '{{ "~/x" | expanduser }} {{ "$SOME_VARIABLE/x" | expandvars }} {{ ["/a/b/c", "/a/b/d"] | commonpath }} {{ ".bashrc" | splitext }}'
  # lookups
  - "{{ lookup('env', 'SOME_VARIABLE') }} {{ lookup('env', 'NOT_SET_AT_ALL') }}|{{ lookup('env', 'NOT_SET_AT_ALL', default='d') }}"
  - "{{ lookup('vars', 'n') }} {{ lookup('vars', 'nope', default='d') }} {{ query('list', 1, 2) }} {{ lookup('dict', {'a': 1}) }}"
  - "{{ lookup('items', [1, [2, 3]]) }} {{ query('nested', [1, 2], ['a']) }} {{ query('together', [1, 2], [3]) }} {{ query('indexed_items', ['a', 'b']) }}"
  # statements
  - '{% if n > 2 %}big{% elif n > 1 %}middle{% else %}small{% endif %}'
  - '{% if yes_ %}{{ list }}{% endif %}'
  - '{% if no_ %}x{% endif %}'
  - '{% for i in list %}{{ i }},{% endfor %}'
  - '{% for i in list if i > 1 %}{{ loop.index }}/{{ loop.length }}{{ "" if loop.last else ";" }}{% endfor %}'
  - '{% for k, v in other.items() %}{{ k }}={{ v }} {% endfor %}'
  - '{% for i in [] %}x{% else %}nothing{% endfor %}'
  - '{% for i in [1, 1, 2] %}{{ loop.changed(i) }}{{ loop.cycle("a", "b") }}{{ loop.first }}{{ loop.revindex }} {% endfor %}'
  - '{% for i in [[1, [2]], [3]] recursive %}{{ loop(i) if i is iterable and i is not string else i }}{% endfor %}'
  - '{% set x = 5 %}{{ x }}'
  - '{% set x = 5 %}{% for i in [1] %}{% set x = i %}{% endfor %}{{ x }}'
  - '{% set ns = namespace(x=0) %}{% for i in list %}{% set ns.x = ns.x + i %}{% endfor %}{{ ns.x }}'
  - '{% set x %}a {{ n }}{% endset %}[{{ x }}]'
  - '{% set l = [] %}{% for i in list %}{{ l.append(i * 2) or "" }}{% endfor %}{{ l }}'
  - '{% macro m(a, b=2) %}{{ a }}-{{ b }}{% endmacro %}{{ m(1) }} {{ m(1, b=3) }} {{ m(b=1, a=0) }}'
  - '{% macro m() %}<{{ caller() }}>{% endmacro %}{% call m() %}x{% endcall %}'
  - '{% filter upper %}a {{ s }}{% endfilter %}'
  - '{% with a=1, b=2 %}{{ a + b }}{% endwith %}'
  - '{% raw %}{{ x }}{% endraw %}'
  - 'a {# comment #} b'
  - '  {%- if true -%}  x  {%- endif -%}  y'
  - "{{ s | nope }}"
  - "{{ s is nope }}"
  - '{{ s | indent(nope=1) }}'
  - "{{ 'secret' | password_hash('sha512', 'saltstring', rounds=5000) }}"
  - "{{ 'secret' | password_hash('sha512', 'saltstring', rounds=6000) }}"
  - "{{ 'a longer secret than thirty-two letters' | password_hash('sha256', 'abcdefgh01234567', rounds=1234) }}"
  - "{{ ('2026-01-31 12:30:00' | to_datetime) - ('2026-01-30 11:00:00' | to_datetime) }}"
  - "{{ (('2026-01-31' | to_datetime('%Y-%m-%d')) - ('2025-12-30' | to_datetime('%Y-%m-%d'))).days }}"
  - "{{ (('2026-01-31 12:30:05' | to_datetime) - ('2026-01-31 11:00:00' | to_datetime)).total_seconds() | int }}"
  - "{{ ('Jan 05 2026' | to_datetime('%b %d %Y')).strftime('%Y-%m-%d') }}"
  - "at {{ '2026-01-31T12:30:00.123456Z' | to_datetime('%Y-%m-%dT%H:%M:%S.%fZ') }}"
  - "{{ 'x' | to_datetime }}"
  - "{{ lookup('pipe', 'echo a; echo b') }}"
  - "{{ lookup('pipe', 'exit 3') }}"
  - "{{ lookup('password', '/dev/null', seed='h1', length=12) }}"
  - "{{ lookup('password', '/dev/null chars=digits,a,,b length=8 seed=x') }}"
  - "{{ lookup('vars', '{{ s | first | lower }}_x', default='d') }} {{ lookup('list', ['{{ n }}', 'a']) }} {{ lookup('list', s ~ '{{ n }}') }}"
  - "{{ (hosts | selectattr('nope') | first).name | default('none') }}"
  - "{{ n | default(undefined_one.split('x')[3]) }}"
  - "{{ {'x': long ~ '\t' ~ long ~ ' ' ~ long} | to_nice_yaml }}"
  - "{{ {'x': 'a: \"b\" ' ~ umlaut ~ '\t' ~ long ~ '  ' ~ long} | to_nice_yaml(indent=2) }}"
  - "{{ {'a': omit, 'b': [1, omit, {'c': omit}]} }}"
  - "x{{ omit }}y{{ none | default(omit, true) }}"
  # options
  - "{{ [[1] | tojson(indent=1), long | truncate(12, true, '!', 0), '%Y' | strftime(0, utc=true), 1 is eq(1)] }}"
  - "{{ undefined_one | mandatory('needed') }}"
  - "{{ lookup('template', 'files/marks.txt', variable_start_string='[[', variable_end_string=']]') }}"
  - "{{ [lookup('file', 'marks.txt', lstrip=true), lookup('file', 'marks.txt', rstrip=false)] }}"
  - "{{ [lookup('file', 'absent', errors='ignore'), query('first_found', ['absent'], errors='ignore')] }}"
  - "{{ query('first_found', [{'files': 'absent'}, {'files': 'x,a.ini', 'paths': 'y:files'}]) | map('basename') }}"
  - "{{ query('first_found', files=['absent'], skip='no') }}"
  - "{{ query('fileglob', 'files/[!a]*') | map('basename') }}"
  - "{{ query('ini', 'user section=db file=a.ini', 'port section=db file=a.ini') }}"
  - "{{ query('ini', 'user.*', section='db', file='a.ini', re=true) }}"
  - "{{ query('ini', 'user', section='db', file='a.ini', case_sensitive=true, default='none') }}"
  - "{{ query('sequence', 'start=0 count=2', stride=5) }}"
  - "{{ query('sequence', '10-11', format='%03X') }}"
  - "{{ query('sequence', 'end=3 count=2') }}"
  - "{{ query('nested', [[1, 2], [3]], ['a']) }}"
  - "{{ query('nested', {'k': 1}, ['a']) }}"
  - "{{ query('together', [[1, 2], 3], ['a']) }}"
  - "{{ query('together', {'k': 1}, ['a']) }}"
  - "{{ query('lines', 'true') }}"
  - "{{ lookup('env', 'ABSENT_VARIABLE', default='x', wantlist=1) }}"
  - "{{ ['a' | b64encode(encoding='utf-16-le'), 'YQA=' | b64decode(encoding='utf-16-le'), 'é' | b64encode('latin-1')] }}"
  - "{{ '???' | b64encode(urlsafe=true) | b64decode(urlsafe=true) }}"
  - "{{ ['1.2rc1' is version('1.2', '<', version_type='pep440'), '1.2' is version('1.2.0', '==', strict=true)] }}"
  - "{{ '1.2.3.4' is version('1.2', '>', strict=true) }}"
  - "{{ '1' is version('1', version_type='other') }}"
  - "{{ '2020-01-01 00:00:00' | to_datetime < '2021-01-01 00:00:00' | to_datetime }}"
  - "{{ '02 +0200' | to_datetime('%H %z') == '00 Z' | to_datetime('%H %z') }}"
  - "{{ ('3 March 24 01 PM -0130' | to_datetime('%d %B %y %I %p %z')).isoformat() }}"
  - "{{ [{'k': 'a'}, {'k': 'a', 'v': 1}] | rekey_on_member('k', duplicates='overwrite') }}"
  - "{{ none | combine({'a': 1}) }}"
  - "{{ ['word' is truthy(convert_bool=true), 'no' is falsy(convert_bool=true), 'no' is falsy] }}"
  - "{{ [{'a': {'b.c': [1]} }, {}] | subelements(['a', 'b.c'], skip_missing=true) }}"
  - "{{ [{'a': 'text'}] | subelements('a') }}"
  - "{{ [1, 2] | product(repeat=2) }}"
  - "{{ [1, 2] | zip([1], strict=true) }}"
  - "{{ [1, 2] | zip_longest([1], fillvalue=0) }}"
  - "{{ [1, 2] | random(start=1) }}"
  - "{{ [{'k': 1}] | map(attribute='k', other=1) }}"
  - "{{ [{'ab': 1, 'ba': 2}] | community.general.keep_keys(target='a', matching_parameter='starts_with') }}"
  - "{{ [{'ab': 1, 'ba': 2}] | community.general.remove_keys(target='.a', matching_parameter='regex') }}"
  - "{{ ['1.10', '1.9'] | community.general.version_sort(reverse=true) }}"
  - "{{ {'a': '<'} | xmlattr(false) }}"
  - "{{ {'a': 1} | dictsort(by='other') }}"
  - "{{ [['é'] | to_json(ensure_ascii=false), ['é'] | to_nice_json(ensure_ascii=false), [1, 2] | to_json(indent=0)] }}"
  - "{{ [1] | to_json(other=1) }}"
  - "{{ [1, 2] | to_yaml(default_flow_style=1) }}"
  - "{{ 'a+b.c' | regex_escape('posix_basic') }}"
  - "{{ 'A' | regex_search('a', ignorecase=1) }}"
  - "{{ 'ab' | regex_replace('a', '<\\g<0>>') }}"
  - "{{ ['ab' is regex('a', match_type='fullmatch'), 'ab' is regex('a|ab', match_type='fullmatch')] }}"
  - "{{ ['ftp://a' is url(['http']), 'ftp://a' is url(['ftp']), 'mailto:a' is uri(schemes=['http'])] }}"
  - "{{ ['a well-known fact' | wordwrap(10), 'a well-known fact' | wordwrap(10, break_on_hyphens=false)] }}"
  - "{{ '1Mb' | human_to_bytes }}"
  - "{{ ['1Mb' | human_to_bytes(isbits=true), '1' | human_to_bytes(default_unit='K')] }}"
  - "{{ '%s' | format(1, a=2) }}"
  - "{{ 'a' | indent(2, width=3) }}"
  - "{{ 'a'.center(3, '*') }}"
  - "{{ dict(['a', 'b'] | zip([1, 2])) }}"
  - "{{ [1 is ge(1), 1 is le(0), 1 is lt(2), 1 is gt(2), 1 is ne(1), true is sameas(true), 'x' | float(1.5)] }}"
conditions:
  - -n < 0
  - n == 3
  - n is defined and undefined_one is not defined
  - undefined_one is defined and undefined_one.x
  - "'a' in words or 'Alpha' in words"
  - result is changed
  - result is succeeded and result is not failed
  - skipped_result is skipped
  - loop_result is changed
  - result.rc == 0
  - version is version('1.9', '>')
  - version is version('1.10.2')
  - version is version('2.0', '<', strict=True)
  - "'1.0.0-rc.1' is version('1.0.0', 'lt', version_type='semver')"
  - version is ansible.builtin.version('1.10', 'ge')
  - s is match('Hello')
  - s is match('World')
  - s is search('World')
  - s is regex('w', ignorecase=True)
  - n is number and s is string and list is sequence and map is mapping and nothing is none
  - n is integer and f is float and n is odd and n is not even and n is divisibleby 3
  - yes_ is true and no_ is false and yes_ is boolean
  - list is iterable and s is iterable and n is not iterable
  - "[1, 2] is subset([1, 2, 3]) and [1, 2, 3] is superset([1])"
  - list is contains(3) and 3 is in list
  - "'/' is directory and '/nope' is not exists and '/etc/passwd' is file"
  - s is truthy and empty is falsy and 'yes' is truthy(convert_bool=True)
  - s is lower or s is upper
  - n in [1, 2, 3] and not (n > 5)
  - no_ or (yes_ and n != 4)
  - n
  - s
  - "'x' if yes_ else ''"
  - hosts | selectattr('up') | list | length == 2
  - undefined_one
  - undefined_one | default(false)
  - "[true, false] is any and not ([true, false] is all)"
  - "'https://example.com' is url and 'x' is not url"
files:
  - "a\n{% if true %}\nb\n{% endif %}\nc\n"
  - "{% for h in hosts %}\n{{ h.name }} {{ h.port }}\n{% endfor %}\n"
  - "#jinja2: lstrip_blocks: True\nx\n  {% if true %}\n  y\n  {% endif %}\nz\n"
  - "#jinja2: trim_blocks: False\nx\n{% if true %}\ny\n{% endif %}\nz\n"
  - "#jinja2: variable_start_string:'[%', variable_end_string:'%]'\n[% n %] {{ n }}\n"
  - "{{ n }}\n\n\n"
  - "{{ 'a\\nb' }}\n"
  - "a {{ none }} b\n"
  - "{{ map | to_nice_yaml(indent=2) }}\nend\n"
  - "{% raw %}\n{{ x }}\n{% endraw %}\ny\n"
  - "{%- set x = 1 -%}\n\n  a{{ x }}  \n"
  - "  {{ lines | indent(2) }}\n"
