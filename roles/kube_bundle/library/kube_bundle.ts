import { gzipSync } from 'node:zlib'
import { defineControl, ModuleFailure, z } from 'tsplay'
import { optionText, path, refusal, replaceFile, reveal, Secret, tarOfTexts, text } from 'tsplay/kit'
import { bundleFiles } from 'tsplay/roles/lib/status/bundle/files.js'

export const kubeBundle = defineControl({
  name: 'kube_bundle',
  doc: {
    summary: 'Write an archive for a bug report, without secrets',
    description:
      'Writes a `.tar.gz` file with mode 0600 on the controller, also in check mode. Use it with `run_once`.',
    examples: [
      '- kube_bundle: { dest: /tmp/bundle.tar.gz, hosts: [{ item: a, evidence: "<%= found.evidence %>" }] }',
    ],
  },
  args: z.strictObject({
    dest: path.describe('The archive.'),
    hosts: z
      .array(z.looseObject({ item: text, evidence: z.union([z.string(), z.instanceof(Secret)]).optional() }))
      .describe('The results of `kube_evidence`, each with its host as `item`.'),
    status: z
      .looseObject({
        status: z.looseObject({}).optional().describe('The status as data.'),
        lines: z.array(z.string()).optional().describe('The status as text.'),
      })
      .default({})
      .describe('The result of `kube_status`.'),
  }),
  run({ dest, hosts, status: { status, lines = ['the status could not be read'] } }, { scope, redact }) {
    const outputs = hosts.flatMap(({ item, evidence }) =>
      evidence ? [[item, reveal(evidence)] as const] : [],
    )
    const missing = hosts.flatMap(({ item, evidence }) => (evidence ? [] : `${item} could not be read`))
    const title = `tsplay ${scope.lookup('tsplay_version')?.value}, ${new Date().toISOString()}`
    const findings = {
      'status.txt': [title, ...missing, ...lines, ''].join('\n'),
      ...(status && { 'status.json': status }),
    }
    const files = bundleFiles(outputs, findings, redact)
    writePrivate(dest, gzipSync(tarOfTexts(files.map(([name, text]) => [`bundle/${name}`, text]))))
    return {
      says: [`wrote ${dest}. It has names, addresses and logs: read it before you share it`, ...missing],
    }
  },
})

function writePrivate(dest: string, content: Buffer): void {
  try {
    replaceFile(dest, content, { keepsAccess: false })
  } catch (error) {
    throw new ModuleFailure(
      refusal(
        (error as Error).message.replace(/^error: /, ''),
        `Give ${optionText('bundle', 'FILE')} a directory that you can write to`,
      ),
    ).coded('local-file')
  }
}
