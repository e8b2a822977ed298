/** A text that `ansible-vault` encrypted, taken apart. */
export interface Envelope {
  /** The label that the password was given under; none in format 1.1. */
  readonly id: string | undefined
  readonly salt: Buffer
  readonly hmac: Buffer
  readonly ciphertext: Buffer
}

const header = /^\$ANSIBLE_VAULT;(1\.[12]);AES256(?:;([^\s;]+))?\s*$/

/** White space and a byte order mark may precede the header. */
export const isVaulted = (text: string): boolean => /^\s*\$ANSIBLE_VAULT;/.test(text)

/** @throws Error that says what is wrong with it */
export function readEnvelope(text: string): Envelope {
  const [first = '', ...lines] = text.trim().split(/\r\n?|\n/)
  const [, version, id] = header.exec(first) ?? []
  if (version === undefined)
    throw new Error(`'${first.slice(0, 60)}' is not a vault format that tsplay reads (1.1 or 1.2, AES256)`)
  const body = lines.map((line) => line.trim()).join('')
  const parts = bytesOf(body).toString('latin1').split('\n').map(bytesOf)
  const [salt, hmac, ciphertext] = parts
  if (!salt || !hmac || !ciphertext || parts.length !== 3) throw new Error('the encrypted text is damaged')
  return { id, salt, hmac, ciphertext }
}

export function writeEnvelope({ id, salt, hmac, ciphertext }: Envelope): string {
  const body = Buffer.from([salt, hmac, ciphertext].map((part) => part.toString('hex')).join('\n')).toString(
    'hex',
  )
  const first = id === undefined ? '$ANSIBLE_VAULT;1.1;AES256' : `$ANSIBLE_VAULT;1.2;AES256;${id}`
  return `${[first, ...(body.match(/.{1,80}/g) ?? [])].join('\n')}\n`
}

function bytesOf(hex: string): Buffer {
  if (!/^(?:[0-9a-f]{2})*$/i.test(hex)) throw new Error('the encrypted text is damaged')
  return Buffer.from(hex, 'hex')
}
