import { expect, it } from 'vitest'
import { readPackages } from '../../../../runner/modules/facts/package-facts.js'
import { readServices } from '../../../../runner/modules/facts/service-facts.js'
import { play } from '../../../support/playbook.js'

it('lists packages as Ansible does, grouping versions by name', () => {
  expect(readPackages(['apt', 'bash|5.2.15-2+b7|amd64|shells|bash'])).toEqual({
    bash: [
      {
        name: 'bash',
        version: '5.2.15-2+b7',
        source: 'apt',
        arch: 'amd64',
        category: 'shells',
        origin: 'bash',
      },
    ],
  })
  const kernels = readPackages(['rpm', 'kernel|5.14.0|x86_64|1.el9|(none)', 'kernel|5.14.1|x86_64|2.el9|1'])
  expect(kernels.kernel!.map(({ release, epoch }) => [release, epoch])).toEqual([
    ['1.el9', null],
    ['2.el9', 1],
  ])
})

it('parses the state and status of services', () => {
  const services = readServices([
    'file ssh.service enabled enabled',
    'unit ssh.service loaded active running OpenBSD Secure Shell server',
    'unit apt-daily.service loaded inactive dead Daily apt download activities',
    'unit bad.service loaded failed failed Bad',
    'unit gone.service not-found inactive dead gone.service',
    'file off.service disabled enabled',
  ])
  const summaries = Object.values(services).map(({ name, state, status }) => `${name} ${state} ${status}`)
  expect(summaries).toEqual([
    'ssh.service running enabled',
    'apt-daily.service stopped unknown',
    'bad.service failed unknown',
    'gone.service stopped not-found',
    'off.service inactive disabled',
  ])
})

it('exposes the results of package_facts and getent as facts', async () => {
  const ran = await play(`- hosts: web
  gather_facts: false
  tasks:
    - package_facts:
    - getent: { database: passwd, key: root }
    - debug: { msg: "{{ 'dpkg' in ansible_facts.packages }} {{ packages.dpkg[0].source }} {{ getent_passwd.root[4] }}" }
    - getent: { database: passwd, key: nobody-here }
      ignore_errors: true
`)
  expect(ran.messages).toEqual(['h1: True apt /root'])
  expect(ran.trace.at(-1)).toMatch(/failed/)
})
