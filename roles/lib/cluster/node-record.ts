import { z } from 'tsplay'

/** The annotation of a Node that tsplay has joined or adopted. It is a stored format: see docs/journal.md. */
export const recordAnnotation = 'tsplay.dev/record'

/** A kubelet can write this annotation, so values that reach an SSH command are restricted. */
const word = z.string().regex(/^\w[\w.:%@+-]*$/)

export const login = z.object({
  host: word,
  address: word,
  port: z.number().int().nullable(),
  user: word.nullable(),
  groups: z.array(z.string()),
})

const record = z.object({
  format: z.literal(1),
  /** `cluster_context` */
  cluster: z.string(),
  login: login.nullable().catch(null),
  labels: z.record(z.string(), z.string()),
  taints: z.array(z.string()),
})

/** The place of a host in the inventory, which finds it after its line is deleted. */
export type Login = z.output<typeof login>

export type NodeRecord = z.output<typeof record>

export type Origin = Pick<NodeRecord, 'cluster' | 'login'>

/** Returns undefined for a missing or damaged record. */
export function readRecord(text: string | undefined): NodeRecord | undefined {
  try {
    return record.safeParse(JSON.parse(text ?? '')).data
  } catch {
    return undefined
  }
}

export function recordText(origin: Origin, labels: NodeRecord['labels'], taints: readonly string[]): string {
  const sorted = Object.entries(labels).sort(([a], [b]) => (a < b ? -1 : 1))
  const value: NodeRecord = {
    format: 1,
    ...origin,
    labels: Object.fromEntries(sorted),
    taints: taints.toSorted(),
  }
  return JSON.stringify(value)
}
