import { fileURLToPath } from 'node:url'
import { afterAll, describe, test } from 'vitest'
import { type Case, createCaseFixture, readCases, shells } from '../../support/cases.js'
import { playCase } from '../../support/play-case.js'
import { pathOf } from '../../support/tools.js'

const folder = fileURLToPath(new URL('../../cases', import.meta.url))
const available = shells()
afterAll(() => {
  for (const shell of available) shell.close()
})

/** Picks one shell per case, preferring busybox as the most restrictive. test/lab/modules/cases.test.ts runs all three. */
const shellFor = ({ shells = ['busybox', 'dash', 'bash'] }: Case) =>
  available.find(({ name }) => name === 'busybox' && shells.includes(name)) ??
  available.find(({ name }) => shells.includes(name))

/** The optional programs, by the module or by the kind of archive in the name of a case. */
const tools: Readonly<Record<string, string>> = {
  get_url: 'curl',
  uri: 'curl',
  openssh_keypair: 'ssh-keygen',
  openssl_dhparam: 'openssl',
  'tar.xz': 'xz',
  'tar.bz2': 'bzip2',
  'tar.zst': 'zstd',
}

/** Returns the optional program that a case needs, unless it runs under busybox. */
function toolOf(module: string, { name }: Case): string | undefined {
  if (module === 'unarchive' && /\bzip\b/.test(name)) return 'unzip'
  return name.includes('MIME') ? 'file' : (tools[module] ?? tools[/tar\.\w+/.exec(name)?.[0] ?? ''])
}

describe.concurrent('cases', () => {
  for (const { module: name, cases } of readCases(folder))
    for (const one of cases.filter(({ needs }) => needs === undefined))
      test.concurrent(`${name}: ${one.name}`, async ({ skip }) => {
        const shell = shellFor(one) ?? skip(`needs ${one.shells}`)
        const tool = toolOf(name, one)
        skip(tool !== undefined && shell.name !== 'busybox' && !pathOf(tool), `needs ${tool}`)
        const testBench = createCaseFixture(one, shell)
        try {
          await playCase(name, one, testBench)
        } finally {
          await testBench.close()
        }
      })
})
