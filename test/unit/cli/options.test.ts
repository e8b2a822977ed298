import { describe, expect, it } from 'vitest'
import { withExtraVars } from '../../../runner/app/options/extra-vars.js'
import { optionTable } from '../../../runner/app/options/option-table.js'
import { optionsPage } from '../../../runner/cli/help.js'
import { parseOptions as parse } from '../../../runner/cli/parse-options.js'
import { InputError } from '../../../runner/errors.js'
import { diskFiles } from '../../../runner/syntax/files.js'
import { temporaryFolder } from '../../support/playbook.js'

const parseOptions = (argv: readonly string[]) => withExtraVars(parse(argv), diskFiles())

describe('options', () => {
  it('parses extra variables: strings for key=value, typed values for YAML and JSON', () => {
    const { extraVars } = parseOptions([
      '-e',
      "a=1 b=true c='two words'",
      '-e',
      '{"d": 1, "e": [true]}',
      '-e',
      'f: 2',
    ])
    expect(Object.fromEntries(extraVars)).toEqual({
      a: '1',
      b: 'true',
      c: 'two words',
      d: 1,
      e: [true],
      f: 2,
    })
  })

  it('reads extra variables from a file and keeps their types', () => {
    const dir = temporaryFolder({ 'v.yaml': 'a: 1\nb: [x]\nc: text\n', 'v.json': '{"a": true}' })
    const { extraVars } = parseOptions(['-e', `@${dir}/v.yaml`, '-e', 'd=@e'])
    expect(Object.fromEntries(extraVars)).toEqual({ a: 1, b: ['x'], c: 'text', d: '@e' })
    expect(parseOptions(['-e', `@${dir}/v.json`]).extraVars.get('a')).toBe(true)
  })

  it.each([
    ['a="he said \\"hi\\"" b=\'it\\\'s\'', { a: 'he said "hi"', b: "it's" }],
    ['a=x"y z" b="c=d e=f" c=d=e', { a: 'x"y z"', b: 'c=d e=f', c: 'd=e' }],
    ['a="two\nlines"\n b=\'\' c=', { a: 'two\nlines', b: '', c: '' }],
    ['a=x\\ny b=C:\\\\x c="\\u00e9\\x41\\101"', { a: 'x\ny', b: 'C:\\x', c: 'éAA' }],
    ['a={{ b }} b={"k":1} c=[1,2] d=#x', { a: '{{ b }}', b: '{"k":1}', c: '[1,2]', d: '#x' }],
    ['name=demo -o IdentitiesOnly=yes', { name: 'demo', IdentitiesOnly: 'yes' }],
    ['', {}],
  ])('parses %j as Ansible does', (text, values) => {
    const { extraVars } = parseOptions(['-e', text])
    // The use of a template fails, so compare the written text.
    expect(JSON.parse(JSON.stringify(Object.fromEntries(extraVars)))).toEqual(values)
  })

  it('warns when YAML reads 1.30 as 1.3', () => {
    const { extraVars, warnings } = parseOptions(['-e', '{a: 1.30, b: yes, c: 0644}'])
    expect(Object.fromEntries(extraVars)).toEqual({ a: 1.3, b: true, c: 420 })
    expect(warnings.map(({ message }) => message)).toEqual(['1.30 is read as the number 1.3'])
  })

  it('lets a later extra variable override an earlier one', () => {
    expect(parseOptions(['-e', 'a=1', '-e', 'a=2']).extraVars.get('a')).toBe('2')
  })

  it.each([
    [['--chek'], /unknown option --chek[\s\S]*--check/],
    [['--pri=key'], /ambiguous option --pri\b[\s\S]*--print-manifests, --private-key/],
    [['--forks', '0'], /--forks must be a whole number above zero/],
    [['--output', 'xml'], /--output must be one of/],
    [['--fail-on-change'], /requires --check/],
    [['-e', 'novalue'], /--extra-vars must be/],
    [['-e', 'a=1 b'], /--extra-vars must be/],
    [['-e', 'a="1'], /--extra-vars must be/],
    [['-e', './vars.yaml'], /-e @\.\/vars\.yaml/],
    [['-e', '@/nonexistent'], /file of extra variables does not exist/],
    [['-k', '--connection-password-file', 'f'], /--ask-pass and --connection-password-file cannot be used/],
    [['-c', 'winrm'], /--connection must be one of/],
    [['--ssh-common-args', '-o Proxy=1'], /--ssh-common-args: the ssh argument -o Proxy is not supported/],
    [['--user', '--check'], /'--user'|-u/],
    [['-e', 'facts=1'], /'facts' is not a valid variable name/],
  ])('rejects %j', (argv, message) => {
    expect(() => parseOptions(argv)).toThrow(InputError)
    expect(() => parseOptions(argv)).toThrow(message)
  })

  it('accepts ssh arguments as a single value, and option aliases', () => {
    expect(parseOptions(['--ssh-extra-args', '-o User=a -4', '--key-file=k', 'play.yaml'])).toMatchObject({
      sshExtraArgs: '-o User=a -4',
      privateKey: 'k',
      playbooks: ['play.yaml'],
    })
    expect(parseOptions(['--key-file', 'k', '--', '--key-file']).playbooks).toEqual(['--key-file'])
  })

  it('lists every option in the help', () => {
    const page = optionsPage()
    for (const name of Object.keys(optionTable)) expect(page).toContain(`--${name}`)
    expect(
      optionsPage()
        .split('\n')
        .filter((line) => line.length > 80),
    ).toEqual([])
  })
})
