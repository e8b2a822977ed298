import { type Control, defineControl, z } from 'tsplay'
import { commandText, refusal, text } from 'tsplay/kit'

/** Returns the value that a variable would have without the command line. */
function inventoryValue(scope: Control['scope'], name: string): unknown {
  try {
    return scope.explain?.(name)?.overridden?.[0]?.value.evaluate(scope)
  } catch {
    return undefined
  }
}

export const kubeVersionAdvice = defineControl({
  name: 'kube_version_advice',
  doc: {
    summary: 'Advise to set the version of the command line in the inventory',
    description: 'It warns in check mode, and otherwise ends the run with the advice.',
    examples: ['- kube_version_advice: { setting: <%= kube_distribution %>_version }'],
  },
  args: z.strictObject({ setting: text.describe('The variable with the version.') }),
  run({ setting }, control) {
    const { scope } = control
    if (scope.explain?.(setting)?.winner.origin.layer !== 'extra-vars') return {}
    const version = scope.lookup(setting)?.value
    if (!version || version === inventoryValue(scope, setting)) return {}
    const cause = `the inventory does not have the version ${version}`
    const advice = `Before the next ${commandText('cluster')}, set in the inventory`
    const line = `${setting}: ${version}`
    if (control.checkMode) return { warnings: [refusal(cause, { text: advice, lines: [line] })] }
    control.setSummary({ title: 'Next', lines: [`${advice}:`, `  ${line}`] })
    return {}
  },
})
