/** The parsed parts of a text encrypted by `ansible-vault`. */
export interface Envelope {
  /** The vault ID label of the password. Format 1.1 has none. */
  readonly id: string | undefined
  readonly salt: Buffer
  readonly hmac: Buffer
  readonly ciphertext: Buffer
}

const header = /^\$ANSIBLE_VAULT;(1\.[12]);AES256(?:;([^\s;]+))?\s*$/

/** Whether the text starts with a vault header, after optional whitespace or a byte order mark. */
export const isVaulted = (text: string): boolean => /^\s*\$ANSIBLE_VAULT;/.test(text)

/** Parses a vaulted text. @throws Error if the format is unsupported or the text is damaged */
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
