import { defineModule, z } from 'tsplay'
import { joinWords, mustRun, outputLines, path, shellScript, text } from 'tsplay/kit'
import { printFile, readHostFiles } from 'tsplay/roles/lib/cluster/host-files.js'
import { sourcesOf } from 'tsplay/roles/lib/ownership/k3s/read.js'
import { defaultConfigFile } from 'tsplay/roles/lib/ownership/k3s/script.js'

const args = z.strictObject({
  installation: z
    .looseObject({
      unit: text.nullable().describe('The name of the service.'),
      sources: z.array(path).describe('The files with its settings.'),
      settings: z
        .looseObject({ 'token-file': text.optional().describe('The file with the token.') })
        .describe('Its settings.'),
    })
    .default({ unit: null, sources: [], settings: {} })
    .describe('`facts.k3s`. Without it, only config.yaml is read.'),
})

const probe = shellScript(
  'k3s-token-info',
  'probe',
  ['paths'],
  `${printFile}eval "set -- $paths"
for file; do print_file "$file"; done`,
)

export const k3sTokenInfo = defineModule({
  name: 'k3s_token_info',
  doc: {
    summary: 'Read the token that k3s is configured with',
    description: 'Returns it as `text`, or null. Use `no_log`. Changes nothing.',
    examples: ['- k3s_token_info: { installation: "<%= facts.k3s %>" }\n  no_log: true\n  register: token'],
  },
  args,
  canPrefetch: true,
  ignoresLock: true,
  neverChanges: true,
  async probe(host, { installation: { unit, sources, settings } }: z.output<typeof args>) {
    const tokenFile = settings['token-file']
    const paths = new Set([...sources, defaultConfigFile, ...(tokenFile ? [tokenFile] : [])])
    const { stdout } = await mustRun(host, probe({ paths: joinWords([...paths]) }), 'read the token')
    const { files } = readHostFiles(outputLines(stdout))
    const values = (key: string) => (key === 'unit' && unit ? [`${unit} inactive ${sources[0]}`] : [])
    const token = tokenFile ? files.get(tokenFile) : sourcesOf({ files, values }).effective.settings.token
    return { text: String(token ?? '').trim() || null }
  },
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, state) => state,
})
