import { dirname } from 'node:path'
import { shippedDigest } from '../../library/digest.js'
import { shippedFolder } from '../../library/shipped-folder.js'
import { diskFiles } from '../../syntax/files.js'
import { readVersion } from '../../version.js'
import type { AppOptions } from '../options/options.js'
import type { Coverage } from './coverage.js'

/** The controller's request to the pods. It is sent as JSON in the Secret. */
export interface PodRequest {
  /** The controller's `buildName`. */
  readonly build: string
  /** The controller's `inventoryDigest`. */
  readonly inventory: string
  /** The output of each dynamic inventory (program, plugin or Terraform state), by path. */
  readonly inventories: Readonly<Record<string, Readonly<Record<string, unknown>>>>
  readonly coverage: Coverage
  readonly shards: number
  readonly cwd: string
  /** The controller's home directory and login name, which ssh_config and default user names depend on. */
  readonly home: string
  readonly login: string
  /** The names of the controller's environment variables. Their values are not sent. */
  readonly withheld: readonly string[]
  readonly options: SentOptions
  readonly passwords: {
    readonly connection?: string | undefined
    readonly become?: string | undefined
    readonly vault: readonly { readonly id?: string | undefined; readonly password: string }[]
  }
  /** The user's answers, by prompt text, in the order in which they were given. */
  readonly answers: Readonly<Record<string, string[]>>
  /** The key that encrypts the events in the pod log. Without it, the pod writes human-readable output. */
  readonly key?: string | undefined
}

/** Identifies the version and the shipped roles and playbooks. The pods use the image's copies, which must match. */
export function buildName(): string {
  const digest = shippedDigest(dirname(shippedFolder('playbooks', diskFiles())))
  return `${readVersion()} (${digest.slice(0, 12)})`
}

/** The options in a JSON-serializable form. */
interface SentOptions {
  readonly plain: Omit<AppOptions, 'extraVars'>
  readonly extraVars: readonly (readonly [string, unknown])[]
  readonly ignoredInventories?: string | undefined
}

/** Options that are disabled in pods, because the controller handles prompts, reports and the journal. */
const podOverrides = {
  on: undefined,
  askPass: false,
  askBecomePass: false,
  reports: [],
  journal: 'none',
  output: 'plain',
  keepConnectionsSeconds: undefined,
  warnings: [],
} as const

export function sentOptions({ extraVars, ansible, ...options }: AppOptions): SentOptions {
  const settings = ansible && { ansible: { ...ansible, warnings: [], ignoredInventories: undefined } }
  return {
    plain: { ...options, ...settings, ...podOverrides },
    extraVars: [...extraVars],
    ignoredInventories: ansible?.ignoredInventories?.source,
  }
}

export function receivedOptions({ plain, extraVars, ignoredInventories }: SentOptions): AppOptions {
  const ignored = ignoredInventories === undefined ? undefined : new RegExp(ignoredInventories, 'u')
  return {
    ...plain,
    ...(plain.ansible && { ansible: { ...plain.ansible, ignoredInventories: ignored } }),
    extraVars: new Map(extraVars),
  }
}
