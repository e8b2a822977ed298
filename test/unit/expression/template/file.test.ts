import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { compileTemplate } from '../../../../runner/expression/index.js'
import { diskFiles } from '../../../../runner/syntax/files.js'
import { memoryFiles } from '../../syntax/support.js'
import { failure, print, scopeOf, template } from '../support.js'

describe('template files', () => {
  it('are rendered without escaping and with their line endings intact', () => {
    expect(print('# "q" & <x>\nname=<%= name %>\r\n', { name: `<"'&>` })).toBe('# "q" & <x>\nname=<"\'&>\r\n')
    expect(print('')).toBe('')
    expect(print('{{ .Values.x }} {% if %}')).toBe('{{ .Values.x }} {% if %}')
  })

  it('support EJS whitespace control', () => {
    const text =
      '<% if (a) { -%>\nx=<%= a %>\n<% } -%>\n  <%_ for (const i of [1, 2]) { _%>\n<%= i %>\n  <%_ } _%>\nlast\n'
    expect(print(text, { a: 1 })).toBe('x=1\n1\n2\nlast\n')
  })

  it('list their free names', () => {
    const text = '<% for (const n of nodes) { const k = n.x %><%= k %><%= vars.q ?? other %><% } %>'
    expect([...template(text).compiled!.names]).toEqual(['nodes', 'other'])
  })

  it('report the location of a runtime error', () => {
    const run = () => print('a\nb <%= x.y.z %>\nc <%= x %>\n', { x: {} })
    expect(failure(run).message).toMatch(
      /^2:3 Cannot read properties of undefined \(reading 'z'\) in x\.y\.z$/,
    )
    expect(failure(() => print('a\n\n<%= none %>\n')).message).toBe('3:5 nothing defines the variable none')
    expect(failure(() => print('<% for (const x of [1]) {\n%>\n  <%= x.y %>\n<% } %>')).message).toBe(
      '3:3 undefined cannot be printed',
    )
  })

  it('report all compile errors', () => {
    const { messages } = template('<%= process %>\n<%= require("fs") %>\n<% this %>\n')
    expect(messages).toEqual([
      '3:4 this cannot be used here',
      expect.stringMatching(/^1:5 process cannot be used/),
      expect.stringMatching(/^2:5 require cannot be used/),
    ])
  })
})

describe('include', () => {
  const files = memoryFiles({
    'templates/part.ejs': '[<%= x %>:<%= y %>]',
    'templates/loop.ejs': "<%= include('loop') %>",
    'templates/bad.ejs': 'ok\n<%= 1 + %>',
    'secret.ejs': 'no',
  })

  it('renders another template with the current variables plus its arguments', () => {
    const text = "<%= include('part', { x: 1 }) %><%= include('part.ejs', { x: z }) %>"
    expect(print(text, { y: 2, z: 3 }, { files })).toBe('[1:2][3:2]')
    expect([...template(text, { files }).compiled!.names]).toEqual(['z', 'y'])
  })

  it.each([
    ["<%= include('../secret') %>", /outside/],
    ["<%= include('/etc/passwd') %>", /outside/],
    ["<%= include('none') %>", /there is no template templates\/none\.ejs/],
    ["<%= include('loop') %>", /include each other: .*loop\.ejs → .*loop\.ejs/],
    ['<%= include(name) %>', /plain text/],
  ])('rejects %s', (text, message) => {
    expect(template(text, { files }).messages[0]).toMatch(message)
  })

  it('reports errors in an included file at their location in that file', () => {
    const { found } = template("<%= include('bad') %>", { files })
    expect(found[0]!.span?.file.path).toBe('templates/bad.ejs')
  })

  it('does not follow symlinks out of the template directory', () => {
    const dir = mkdtempSync(join(tmpdir(), 'templates-'))
    afterAll(() => rmSync(dir, { recursive: true }))
    mkdirSync(join(dir, 't'))
    writeFileSync(join(dir, 'secret.ejs'), 'no')
    symlinkSync('../secret.ejs', join(dir, 't', 'link.ejs'))
    const messages: string[] = []
    const file = { path: join(dir, 't', 'main.ejs'), text: "<%= include('link') %>" }
    const compiled = compileTemplate(file, ({ message }) => messages.push(message), { files: diskFiles() })
    expect(compiled).toBeUndefined()
    expect(messages[0]).toMatch(/outside/)
  })
})

it('renders one compiled template with different variables', () => {
  const { compiled } = template('<% for (const i of list) { %><%= i %>,<% } %>')
  expect([[1, 2, 3], [4]].map((list) => compiled!.evaluate(scopeOf({ list })))).toEqual(['1,2,3,', '4,'])
})
