import {
  type Case,
  type Diagnosis,
  hostsByText,
  kubectlOf,
  manual,
  onHosts,
  playbook,
  type Step,
} from './diagnosis/types.js'

/** A symptom. A diagnosis may name its cause. */
export interface Finding {
  readonly code: string
  readonly text: string
  /** Empty for a problem of the whole cluster. */
  readonly hosts: readonly string[]
}

/** The code and the text of a problem, or false if the host does not have it. */
export type Check = readonly [code: string, text: string] | false

export const textsOf = (checks: readonly Check[]): string[] =>
  checks.flatMap((check) => (check ? check[1] : []))

export const ofCluster = (code: string, texts: readonly string[]): Finding[] =>
  texts.map((text) => ({ code, text, hosts: [] }))

/** Merges the equal problems of hosts. */
export function ofHosts(
  hosts: readonly { readonly host: string; readonly checks: readonly Check[] }[],
): Finding[] {
  const all = hosts.flatMap(({ host, checks }) =>
    checks.flatMap((check) => (check ? { host, code: check[0], text: check[1] } : [])),
  )
  const codes = new Map(all.map(({ text, code }) => [text, code]))
  return [...hostsByText(all, ({ text }) => text)].map(([text, names]) => ({
    code: codes.get(text)!,
    text,
    hosts: names,
  }))
}

const applyInventory = (state: Case): Step => playbook(state, 'Apply the inventory', 'cluster')

function describeNodes(state: Case, hosts: readonly string[]): Step {
  const names = state.hosts.flatMap(({ host, name }) => (hosts.includes(host) ? name : []))
  return onHosts(
    'Read the conditions of the node',
    [state.answered!],
    `${kubectlOf(state)} describe node ${names.join(' ')}`,
  )
}

/** The remedies of the findings that can lack a diagnosis. The other texts contain theirs. */
const remedies: Readonly<Record<string, (state: Case, hosts: readonly string[]) => Step>> = {
  'not-ready': describeNodes,
  'not-voting': describeNodes,
  'cgroup-driver': applyInventory,
  'restart-pending': applyInventory,
  'not-adopted': applyInventory,
  certificates: (state) => playbook(state, 'Renew them', 'certificates', { rotate: true }),
  'unidentified-host': () => manual('Make the host reachable, and run without --limit'),
  pod: (state) =>
    onHosts(
      'Read the warnings',
      [state.answered!],
      `${kubectlOf(state)} get events -A --field-selector type=Warning`,
    ),
}

/** Adds a remedy to each finding that no diagnosis covers. */
export function withRemedies(
  findings: readonly Finding[],
  diagnoses: readonly Diagnosis[],
  state: Case | undefined,
): (Finding & { remedy: Step | null })[] {
  const diagnosed = new Set(diagnoses.flatMap(({ hosts }) => hosts))
  return findings.map((finding) => {
    const open = finding.hosts.filter((host) => !diagnosed.has(host))
    const isCovered = finding.hosts.length > 0 && open.length === 0
    return { ...finding, remedy: (state && !isCovered && remedies[finding.code]?.(state, open)) || null }
  })
}
