import { chmodSync } from 'node:fs'
import { expect, it } from 'vitest'
import { applyOrPredict } from '../../../../runner/engine/task/module.js'
import { play, temporaryFolder } from '../../../support/playbook.js'

it("includes Ansible's wording for a missing service in `msg`, because playbooks match on it", async () => {
  const change = { summary: ['stop ntp.service'], requires: ['unit:ntp.service'], data: undefined }
  const failure = await applyOrPredict(
    {} as never,
    { args: {}, fields: {}, change },
    {} as never,
    undefined,
    [],
  ).catch((error) => error)
  expect(failure.message).toBe('the unit ntp.service does not exist')
  expect(failure.fields.msg).toBe(
    'the unit ntp.service does not exist (Could not find the requested service ntp: host)',
  )
})

it.each([
  ['yum_repository: { name: k3s, description: k3s, baseurl: "file:///k3s", reposdir: DIR }', 'unknown'],
  ['copy: { content: deb, dest: DIR/etc/apt/sources.list.d/k3s.list }', 'unknown'],
  ['lineinfile: { line: /k3s, path: DIR/etc/apk/repositories }', 'unknown'],
  ['copy: { content: hello, dest: DIR/etc/motd }', 'failed'],
])('in check mode after %s, a package that the lists lack is %s', async (task, status) => {
  const dir = temporaryFolder({
    'etc/apt/sources.list.d/.keep': '',
    'etc/apk/repositories': '',
    'bin/dnf':
      '#!/bin/sh\necho "No match for argument: k3s-selinux"\necho "Error: Unable to find a match: k3s-selinux"\nexit 1\n',
    'bin/rpm':
      '#!/bin/sh\ncase $* in *k3s-selinux*) echo "package k3s-selinux is not installed"; exit 1 ;; esac\n',
  })
  for (const name of ['dnf', 'rpm']) chmodSync(`${dir}/bin/${name}`, 0o755)
  const { trace, stdout } = await play(
    `- hosts: all
  gather_facts: false
  environment: { PATH: "${dir}/bin:/usr/bin:/bin" }
  tasks:
    - ${task.replace('DIR', dir)}
    - { name: Install, dnf: { name: k3s-selinux } }
`,
    { args: ['--check'] },
  )
  expect([trace.at(-1), stdout.includes('the package k3s-selinux does not exist')], stdout).toEqual([
    `Install h1: ${status}`,
    status === 'failed',
  ])
})
