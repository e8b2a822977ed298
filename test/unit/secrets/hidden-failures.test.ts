import { describe, expect, it } from 'vitest'
import { play } from '../../support/playbook.js'

const vars = `{ secret: 'PLANT1 of-PLANT2', empty: {} }`
const files = {
  'library/leak.ts': `import { defineControl, ModuleFailure, z } from 'tsplay'
export const leak = defineControl({
  name: 'leak',
  doc: { summary: 'Fail', examples: [] },
  args: z.strictObject({}),
  run(_, { scope }) { throw new ModuleFailure(String(scope.lookup('secret').value)) },
})`,
  'template.j2': '{{ secret | from_json }}',
  'content.txt': 'PLANT3\n',
}

const run = (task: string) =>
  play(`- hosts: web\n  gather_facts: false\n  vars: ${vars}\n  tasks:\n    - { ${task}, no_log: true }\n`, {
    files,
    args: ['-vv', '--diff'],
  })

describe('a task with no_log', () => {
  it.each([
    [`shell: 'echo {{ secret }}; echo {{ secret }} | rev >&2; exit 3'`, /^exit code 3;/],
    [`command: 'cat /absent/{{ secret }}'`, /^exit code 1: No such file or directory;/],
    ['slurp: { src: /absent/token }', /^no such file: \/absent\/token;/],
    [`slurp: { src: '/absent/{{ secret }}' }`, /^no such file: \*\*\*;/],
    [`copy: { content: '{{ secret }}', dest: /absent/token }`, /does not exist/],
    [`copy: { content: x, dest: out, mode: '{{ secret }}' }`, /argument 'mode'/],
    [`copy: { src: content.txt, dest: out, validate: 'sh -c "rev $0 >&2; cat $0; exit 4" %s' }`, /valid/],
    ['template: { src: template.j2, dest: out }', /template\.j2:1:\d+: the expression cannot be evaluated;/],
    [`debug: { msg: '{{ empty[secret] }}' }`, /play\.yaml:5:\d+: the expression cannot be evaluated;/],
    [`command: 'true', loop: '{{ secret }}'`, /the expression cannot be evaluated;/],
    [
      `command: 'true', when: item | from_json, loop: ['{{ secret }}']`,
      /the expression cannot be evaluated;/,
    ],
    [`command: 'echo {{ secret }}', failed_when: true`, /^`failed_when` is true;/],
    [`command: 'echo {{ secret }}', until: false, retries: 1, delay: 0`, /^`until` is still false after 2/],
    [`command: 'sh -c "sleep 5" {{ secret }}', timeout: 0.1`, /^timed out/],
    [`assert: { that: "secret == 'PLANT4'", fail_msg: '{{ secret }}' }`, /^an assertion is false;/],
    [`fail: { msg: '{{ secret }}' }`, /^fail has failed;/],
    ['leak: {}', /^leak has failed;/],
  ])('gives the reason for a failure, and no value: %s', async (task, reason) => {
    const { events, stdout, stderr, exitCode } = await run(task)
    expect(exitCode, stderr).toBe(2)
    const [item] = events.flatMap((event) => (event.type === 'host_finished' ? event.result.items : []))
    expect(item!.message).toMatch(reason)
    expect(stdout + stderr).not.toMatch(/PLANT|TNALP/)
  })

  it('hides the items that it skips', async () => {
    const { stdout, trace } = await run(`command: 'true', when: false, loop: ['{{ secret }}']`)
    expect(trace).toEqual([expect.stringContaining('skipped')])
    expect(stdout).not.toContain('PLANT')
  })
})
