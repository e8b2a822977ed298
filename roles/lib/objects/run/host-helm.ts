import { mustRun, outputText, shellScript } from 'tsplay/kit'
import { helm } from '../../kubernetes/helm.js'
import type { ChartArgs } from '../input/request.js'
import type { Execution } from './objects.js'

const storeScript = shellScript(
  'store-helm-chart',
  'apply',
  [],
  `file=$(mktemp) || exit 1
base64 -d >"$file" || { rm -f -- "$file"; exit 1; }
printf '%s\\n' "$file"`,
)

const removeScript = shellScript('remove-helm-chart', 'apply', ['file'], 'rm -f -- "$file"')

/** Runs the Helm of the server. A chart from the user's machine is in a private file meanwhile. @throws ModuleFailure */
export async function runHelm({ host, request }: Execution, { content, ...args }: ChartArgs): Promise<void> {
  const file =
    content && outputText((await mustRun(host, storeScript({}, { stdin: content }), 'copy the chart')).stdout)
  // At its own time limit, Helm marks the release as failed. Its default is 300 s.
  const timeout = `${Math.max(300, request.wait_timeout)}s`
  try {
    await helm.apply(
      host,
      { ...args, ...(file && { chart_ref: file }), timeout },
      { summary: [], data: undefined },
    )
  } finally {
    if (file) await host.cleanUp(removeScript({ file }))
  }
}
