import type { KeyObject } from 'node:crypto'
import type { Settings } from '../settings.js'
import { agentKeys, agentSign } from './agent.js'
import { isCertificate, plainKey } from './certificate.js'
import { type KeyFile, type ReadKeyFile, readPublicBlob, signWith } from './key-files.js'
import type { Passphrases } from './passphrases.js'
import { typeOfKey } from './wire.js'

/** A public key or certificate to offer, with its signing function. */
export interface Identity {
  readonly label: string
  readonly blob: Buffer
  /** Whether signing needs no prompt or agent. If so, the key is offered signed, without first asking if the host accepts it. */
  readonly free: boolean
  /** @throws Error if signing fails */
  sign(data: Buffer, algorithm: string): Promise<Buffer>
}

/** The identities to offer, in order, and the reasons why others are unusable, for the error message if the login fails. */
export interface Identities {
  readonly identities: readonly Identity[]
  readonly problems: string[]
}

interface Signer {
  readonly label: string
  readonly blob: Buffer
  readonly rank: number
  readonly free: boolean
  readonly sign: Identity['sign']
}

/**
 * The order in which keys are offered: configured keys, default keys loaded in the agent, other agent keys, other default
 * keys, then keys that need a passphrase. The order matters because servers allow few attempts.
 */
const ranks = { named: 0, defaultInAgent: 1, agent: 2, default: 3, encrypted: 4 }

/**
 * Loads the keys and certificates for a host. Certificates come first, as in OpenSSH. A key that is both in a file and in
 * the agent is offered once, and the agent signs if the file is encrypted or contains only the public key.
 */
export async function loadIdentities(
  settings: Settings,
  passphrases: Passphrases,
  readKeyFile: ReadKeyFile,
): Promise<Identities> {
  const problems: string[] = []
  if (!settings.methods.includes('publickey')) return { identities: [], problems }
  const agent = await agentSigners(settings.agent, problems)
  const files = await Promise.all(
    settings.identities.map(async (one) => ({ ...one, key: await readKeyFile(one.file) })),
  )
  const signers = files.flatMap(({ file, given, key }) => {
    const signer = fileSigner(file, given, key, agent, passphrases, problems)
    return signer ? [signer] : []
  })
  const configuredBlobs = files.map(({ key }) => ('blob' in key ? key.blob : undefined))
  const rest = agent.filter(
    ({ blob }) => !settings.identitiesOnly || configuredBlobs.some((one) => one && sameKey(blob, one)),
  )
  const keys = [...signers, ...rest].filter(isFirst).sort((a, b) => a.rank - b.rank)
  const certificates = await certificateIdentities(settings, [...signers, ...agent])
  return { identities: [...certificates, ...keys].filter(isFirst), problems }
}

function isFirst<T extends { blob: Buffer }>(one: T, index: number, all: readonly T[]): boolean {
  return all.findIndex(({ blob }) => blob.equals(one.blob)) === index
}

async function agentSigners(socket: string | undefined, problems: string[]): Promise<Signer[]> {
  if (socket === undefined) return []
  try {
    const keys = await agentKeys(socket)
    return keys.map(({ blob, comment }) => ({
      label: `agent key ${comment || typeOfKey(blob)}`,
      blob,
      rank: ranks.agent,
      free: false,
      sign: (data, algorithm) => agentSign(socket, blob, data, algorithm),
    }))
  } catch (error) {
    problems.push(`the agent at ${socket} cannot be used (${(error as Error).message})`)
    return []
  }
}

function fileSigner(
  file: string,
  isConfigured: boolean,
  key: KeyFile,
  agent: readonly Signer[],
  passphrases: Passphrases,
  problems: string[],
): Signer | undefined {
  const agentKey = 'blob' in key && key.blob ? agent.find(({ blob }) => blob.equals(key.blob!)) : undefined
  const rank = isConfigured ? ranks.named : agentKey ? ranks.defaultInAgent : ranks.default
  const label = `key ${file}`
  if (key.kind === 'bad') {
    problems.push(key.problem)
    return undefined
  }
  if (key.kind === 'private') return { label, blob: key.blob, rank, free: true, sign: signerOf(key.key) }
  if (agentKey) return { ...agentKey, rank, label }
  if (key.kind === 'public') {
    problems.push(`${file} has only the public key; the private key must be in this file or in an agent`)
    return undefined
  }
  const promptProblem = passphrases.promptProblem(file)
  if (promptProblem || !key.blob) {
    problems.push(
      promptProblem ??
        `the key file ${file} is encrypted, and there is no public key next to it (${file}.pub)`,
    )
    return undefined
  }
  const sign: Identity['sign'] = async (data, algorithm) => {
    try {
      return signWith(await passphrases.unlock(file, key.data), data, algorithm)
    } catch (error) {
      problems.push((error as Error).message)
      throw error
    }
  }
  return { label, blob: key.blob, rank: ranks.encrypted, free: false, sign }
}

function signerOf(key: KeyObject): Identity['sign'] {
  return async (data, algorithm) => signWith(key, data, algorithm)
}

/** Loads the certificates from CertificateFile and `KEY-cert.pub` files whose private key is available. */
async function certificateIdentities(settings: Settings, signers: readonly Signer[]): Promise<Identity[]> {
  const siblingCerts = settings.identities.map(({ file }) => `${file.replace(/\.pub$/, '')}-cert.pub`)
  const files = [...new Set([...settings.certificates, ...siblingCerts])]
  const found = await Promise.all(
    files.map(async (file) => {
      const blob = await readPublicBlob(file)
      const signer = blob && isCertificate(blob) && signers.find((one) => sameKey(blob, one.blob))
      return signer ? [{ ...signer, blob, label: `certificate ${file}` }] : []
    }),
  )
  const inAgent = settings.identitiesOnly ? [] : signers.filter(({ blob }) => isCertificate(blob))
  return [...found.flat(), ...inAgent]
}

/** Whether two blobs contain the same key. Either may be a certificate. */
function sameKey(one: Buffer, other: Buffer): boolean {
  return plainKey(one).equals(plainKey(other))
}
