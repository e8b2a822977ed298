import { describe, expect, it } from 'vitest'
import { parse, stringify } from 'yaml'
import type { ConnectionOptions } from '../../../runner/engine/context.js'
import { connectionOf } from '../../../runner/engine/task/keywords.js'
import { constant } from '../../../runner/expression/index.js'
import type { Keywords } from '../../../runner/playbook/plays.js'
import { noKeywords } from '../../../runner/playbook/read/inherit.js'
import {
  type KeywordContext,
  supported,
  unsupportedKeywords,
} from '../../../runner/playbook/read/keywords.js'
import { createScope } from '../../../runner/vars/scope.js'
import { play } from '../../support/playbook.js'
import { effects } from './keyword-effects.js'

/** Removes every occurrence of a keyword from a playbook, to simulate an engine that ignores it. */
function removeKeyword(word: string, playbook: string): string {
  const strip = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(strip)
    if (typeof value !== 'object' || value === null) return value
    const kept = Object.entries(value).filter(([key]) => key !== word)
    return Object.fromEntries(kept.map(([key, inner]) => [key, strip(inner)]))
  }
  return stringify(strip(parse(playbook)))
}

const supportedKeywords = [
  ...new Set((Object.keys(supported) as KeywordContext[]).flatMap((place) => [...supported[place]])),
]

describe('supported keywords', () => {
  it('every keyword has a test case', () => {
    const others = ['become_method', 'become_user', 'port', 'remote_user']
    expect(supportedKeywords.filter((word) => !effects[word] && !others.includes(word))).toEqual([])
    expect(Object.keys(effects).filter((word) => !supportedKeywords.includes(word))).toEqual([])
  })

  it('port and remote_user set the connection target', () => {
    const keywords = { ...noKeywords, port: constant(2222), remote_user: constant('u') }
    const scope = createScope([], new Map())
    const { target } = connectionOf('h1', scope, keywords, {} as ConnectionOptions)
    expect([target.port, target.user]).toEqual([2222, 'u'])
  })

  it('become, become_method and become_user configure privilege escalation', () => {
    const scope = createScope([], new Map())
    const become = (keywords: Partial<Keywords>) =>
      connectionOf('h1', scope, { ...noKeywords, ...keywords }, {} as ConnectionOptions).become
    const user = { become_user: constant('u'), become_method: constant('doas') }
    expect(become({ ...user, become: constant(true) })).toMatchObject({ user: 'u', method: 'doas' })
    expect(become({ become: constant(true) })).toMatchObject({ user: 'root', method: 'sudo' })
    expect(become(user)).toBeUndefined()
  })

  it.each(Object.entries(effects))('%s has an effect', async (_, { playbook, seen, want, ...options }) => {
    const ran = await play(playbook, options)
    expect(ran.stderr).toBe('')
    expect(seen(ran)).toEqual(want)
  })

  it.each(Object.entries(effects))('the test case for %s fails without the keyword', async (word, effect) => {
    const { playbook, seen, want, ...options } = effect
    const ran = await play(removeKeyword(word, playbook), options)
    expect(seen(ran)).not.toEqual(want)
  })
})

describe('unsupported keywords', () => {
  it.each([...unsupportedKeywords])('rejects %s with the hint: %s', async (word, reason) => {
    expect(supportedKeywords).not.toContain(word)
    // `user` is also a module name, so test it as a play keyword.
    const inPlay = `- { hosts: web, ${word}: x }\n`
    const inTask = `- hosts: web\n  tasks: [{ debug: { msg: a }, ${word}: x }]\n# tsplay: javascript\n`
    const ran = await play(word === 'user' ? inPlay : inTask)
    expect(ran.stderr).toMatch(/play\.yaml:(?:2:32|1:17): error: /)
    expect(ran.stderr).toContain(reason)
    expect(ran.exitCode).toBe(1)
  })
})
