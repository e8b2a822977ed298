/**
 * An action plugin runs inside Ansible's engine, which tsplay does not have. These ones only call their module, unless the task has
 * one of the listed arguments.
 */
const thinActions: readonly (readonly [RegExp, (given: readonly string[]) => string | undefined])[] = [
  [/^ansible\.builtin\.(?:command|dnf)$/, () => undefined],
  [
    /^ansible\.builtin\.uri$/,
    (given) => (given.includes('src') && !given.includes('remote_src') ? 'src' : undefined),
  ],
  [/^kubernetes\.core\./, (given) => given.find((key) => key === 'template')],
]

/** Why the module alone cannot do what its action plugin would do with these arguments; undefined if it can. */
export function actionProblem(name: string, given: readonly string[]): string | undefined {
  const handled = thinActions.find(([pattern]) => pattern.test(name))?.[1]
  if (!handled) return `${name} is an action plugin, which runs only inside Ansible`
  const argument = handled(given)
  return argument && `the action plugin of ${name} handles '${argument}', and runs only inside Ansible`
}
