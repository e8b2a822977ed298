import { expect, it } from 'vitest'
import { withBriefOutput } from '../../../runner/cli/brief-playbook.js'
import { parseOptions } from '../../../runner/cli/parse-options.js'
import { shippedPath } from '../../../runner/cli/playbook-docs.js'
import { temporaryFolder } from '../../support/playbook.js'

const isBrief = (words: readonly string[], files: Record<string, string> = {}): boolean =>
  withBriefOutput(parseOptions(['-i', 'inventory.yaml', ...words]), temporaryFolder(files)).isBrief === true

it.each([
  ['cluster.yaml', true],
  ['cluster.yaml --diff --limit agent', true],
  ['cluster.yaml -v', false],
  ['cluster.yaml --check', false],
  ['cluster.yaml --output plain', false],
  ['cluster.yaml --output tty', false],
  ['cluster.yaml --output jsonl', false],
  ['cluster.yaml status.yaml', false],
  ['scale.yaml', false],
])('%s reports as a command does: %s', (line, expected) => {
  expect(isBrief(line.split(' '))).toBe(expected)
})

it("tells the shipped playbook from the user's own", () => {
  const own = { 'cluster.yaml': '- import_playbook: tsplay/cluster.yaml' }
  expect([isBrief(['cluster.yaml'], own), isBrief([shippedPath('cluster.yaml')], own)]).toEqual([false, true])
})
