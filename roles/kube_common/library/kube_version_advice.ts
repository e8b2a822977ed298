import { type Control, defineControl, z } from 'tsplay'
import { commandText, formatLine, refusal, text } from 'tsplay/kit'
import { isUserLayer } from 'tsplay/roles/lib/cluster/given.js'

/** Returns the definition of a variable that would count without the command line. */
const overriddenBy = (scope: Control['scope'], name: string) => scope.explain?.(name)?.overridden?.[0]

function inventoryValue(scope: Control['scope'], name: string): unknown {
  try {
    return overriddenBy(scope, name)?.value.evaluate(scope)
  } catch {
    return undefined
  }
}

/** Returns the user's line with a variable as `file:line`, and whether it has the syntax of INI. */
function lineOf(scope: Control['scope'], name: string): { place: string; isIni: boolean } {
  const { layer, span } = overriddenBy(scope, name)?.origin ?? {}
  if (!span || !isUserLayer(layer)) return { place: 'the inventory', isIni: false }
  return {
    place: formatLine(span),
    isIni: /^\w+\s*=/.test(span.file.text.slice(span.start)),
  }
}

export const kubeVersionAdvice = defineControl({
  name: 'kube_version_advice',
  doc: {
    summary: 'Advise to set the version of the command line in the inventory',
    description: 'It warns in check mode, and otherwise returns the `advice`, with the line to change.',
    examples: ['- kube_version_advice: { setting: <%= kube_distribution %>_version }\n  register: version'],
  },
  args: z.strictObject({ setting: text.describe('The variable with the version.') }),
  readOnly: true,
  run({ setting }, { scope, checkMode }) {
    const none = { fields: { advice: [] as string[] } }
    if (scope.explain?.(setting)?.winner.origin.layer !== 'extra-vars') return none
    const version = scope.lookup(setting)?.value
    if (!version || version === inventoryValue(scope, setting)) return none
    const { place, isIni } = lineOf(scope, setting)
    const advice = `Before the next ${commandText('cluster')}, set in ${place}`
    const line = `${setting}${isIni ? '=' : ': '}${version}`
    if (!checkMode) return { fields: { advice: [`${advice}:`, `  ${line}`] } }
    const cause = `the inventory does not have the version ${version}`
    return { ...none, warnings: [refusal(cause, { text: advice, lines: [line] })] }
  },
})
