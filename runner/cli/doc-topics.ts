import { helpers } from '../expression/index.js'
import { documentedVariables } from '../library/role-options.js'
import { docEntry } from '../modules/kit/doc.js'
import { type KeywordContext, supported, unsupportedKeywords } from '../playbook/read/keywords.js'
import { keywordSchema } from '../schema/keywords.js'
import { layerDocs } from '../vars/layers.js'
import { magicVariables } from '../vars/magic.js'
import { settingSummary } from './role-docs.js'

const places: readonly KeywordContext[] = [
  'play',
  'import_playbook',
  'block',
  'apply',
  'task',
  'handler',
  'role',
  'loop_control',
]

const section = (title: string, rows: readonly (readonly [string, string])[]): string =>
  `${title}\n${rows.flatMap(([name, text]) => docEntry(name, text)).join('\n')}\n`

function keywords(): string {
  const names = [...new Set(places.flatMap((place) => [...supported[place]]))].sort()
  const rows = names.map((name) => {
    const allowed = places.filter((place) => supported[place].has(name))
    return [`${name}  (${allowed.join(', ')})`, String(keywordSchema(name).description)] as const
  })
  return [
    section('Keywords and their places; apply is that argument of an include:', rows),
    section('Keywords of Ansible that are errors:', [...unsupportedKeywords]),
  ].join('\n')
}

function variables(): string {
  const layers = Object.values(layerDocs).map(
    (source, index) => `${String(index + 1).padStart(4)}. ${source}\n`,
  )
  return [
    `Precedence; the higher number wins:\n${layers.join('')}`,
    section('Set by tsplay; no other definition replaces these:', Object.entries(magicVariables)),
  ].join('\n')
}

const settings = (): string =>
  section(
    'Settings of the shipped roles; tsplay doc SETTING has the details:',
    [...documentedVariables()].map(([name, { option }]) => [name, settingSummary(option)] as const).sort(),
  )

const functions = (): string =>
  section(
    'Helpers of JavaScript expressions:',
    helpers.map(({ signature, doc }) => [signature, doc] as const),
  )

/** The lists that `tsplay doc TOPIC` prints. */
export const docTopics: ReadonlyMap<string, { readonly summary: string; readonly text: () => string }> =
  new Map([
    ['settings', { summary: 'The inventory variables of the shipped roles', text: settings }],
    ['keywords', { summary: 'The keywords of plays, blocks and tasks', text: keywords }],
    ['variables', { summary: 'The precedence of variables, and those that tsplay sets', text: variables }],
    ['helpers', { summary: 'The functions of JavaScript expressions', text: functions }],
  ])
