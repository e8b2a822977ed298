import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import * as fc from 'fast-check'
import { beforeEach, expect, test, vi } from 'vitest'
import { parseValuesFile, valuesText } from '../../../../roles/lib/objects/input/values-file.js'
import { goSettings, hasKubernetes, kubernetesTools } from '../../../support/api-server.js'
import { readableValues, valuesDocument, valuesStream } from '../../../support/helm-values.js'
import { temporaryFolder } from '../../../support/playbook.js'

vi.setConfig({ testTimeout: 600_000 })
beforeEach(({ skip }) =>
  skip(!hasKubernetes, 'no Helm: run scripts/setup-kubernetes.sh, which needs micromamba'),
)

const seed = Number(process.env.TSPLAY_RANDOM_SEED ?? 1)

/** Returns the data that a template writes in lines of Base64. */
function render(
  helm: string,
  template: string,
  files: Record<string, string>,
  ...words: string[]
): unknown[] {
  const cwd = temporaryFolder({
    'chart/Chart.yaml': '{ apiVersion: v2, name: chart, version: 1.0.0 }',
    'chart/templates/all.yaml': `kind: Data\n${template}`,
    ...files,
  })
  const output = execFileSync(join(kubernetesTools, helm, 'bin/helm'), ['template', './chart', ...words], {
    cwd,
    env: { HOME: cwd, ...goSettings },
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  })
  return [...output.matchAll(/^#= (.*)/gm)].map(([, line]) =>
    JSON.parse(Buffer.from(line!, 'base64').toString()),
  )
}

const readFile = (text: string): unknown =>
  render('helm4', '#= {{ toJson .Values | b64enc }}', { 'v.yaml': text }, '-f', 'v.yaml')[0]

/** `fromYaml` is the parser of one document of a values file, and needs no process for each. */
const readDocuments = (helm: string, texts: readonly string[]): unknown[] =>
  render(
    helm,
    '{{ range .Files.Get "all.json" | fromJsonArray }}\n#= {{ fromYaml . | default dict | toJson | b64enc }}{{ end }}',
    {
      'chart/all.json': JSON.stringify(texts),
    },
  )

/** Returns the texts that tsplay accepts, with their values. It must refuse the others at a line. */
const accepted = (texts: readonly string[]) =>
  texts.flatMap((text) => {
    try {
      return { text, values: parseValuesFile('v.yaml', text) }
    } catch (error) {
      expect((error as Error).message, text).toMatch(/^v\.yaml:\d+:\d+: /)
      return []
    }
  })

const differences = (ours: ReturnType<typeof accepted>, theirs: readonly unknown[]): string[] =>
  ours.flatMap((each, at) =>
    isDeepStrictEqual(JSON.parse(JSON.stringify(each.values)), JSON.parse(JSON.stringify(theirs[at])))
      ? []
      : JSON.stringify({ ...each, helm: theirs[at] }),
  )

test.each(readableValues)('Helm 4 reads %j as the unit test expects', (text, values) => {
  expect(readFile(text)).toEqual(values)
})

test('a generated document means what it means to Helm 4, and so does the text that Helm gets', async () => {
  const numRuns = Number(process.env.TSPLAY_RANDOM_STEPS ?? 5000)
  const ours = accepted(await fc.sample(valuesDocument, { seed, numRuns }))
  expect(ours.length).toBeGreaterThan(numRuns / 2)
  const sent = ours.map(({ values }) => ({ text: valuesText(values), values }))
  const found = [
    ...differences(
      ours,
      readDocuments(
        'helm4',
        ours.map(({ text }) => text),
      ),
    ),
    ...differences(
      sent,
      readDocuments(
        'helm3',
        sent.map(({ text }) => text),
      ),
    ),
  ]
  expect(found.sort((a, b) => a.length - b.length).join('\n')).toBe('')
})

test('generated documents are merged as Helm 4 merges them', async () => {
  const ours = accepted(await fc.sample(valuesStream, { seed, numRuns: 30 }))
  expect(ours.length).toBeGreaterThan(15)
  expect(
    differences(
      ours,
      ours.map(({ text }) => readFile(text)),
    ),
  ).toEqual([])
})
