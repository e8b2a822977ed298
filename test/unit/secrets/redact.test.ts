import { inspect } from 'node:util'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { formsOf, piecesOf } from '../../../runner/secrets/forms.js'
import type { Form } from '../../../runner/secrets/matcher.js'
import { createRedactor } from '../../../runner/secrets/redact.js'
import { Secret } from '../../../runner/secrets/secret.js'

const pem = `-----BEGIN PRIVATE KEY-----
MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgKx5nQ2v7Jm3w0+4d
hRANCAAS8Zy0q/1ZbXnC9rVYt0h7r5Jm1cM2gJk4l3v0pQ7eU3b8f6Nd2a9sK1xT
yQ==
-----END PRIVATE KEY-----
`

describe('redaction', () => {
  it('masks a secret in all common encodings', () => {
    const redactor = createRedactor()
    const secret = `p"a ss'w&rd/é`
    redactor.add(secret)
    const bytes = Buffer.from(secret)
    const forms = [
      secret,
      bytes.toString('base64'),
      bytes.toString('base64url'),
      bytes.toString('hex'),
      bytes.toString('hex').toUpperCase(),
      encodeURIComponent(secret),
      encodeURIComponent(secret).toLowerCase(),
      new URLSearchParams([['', secret]]).toString().slice(1),
      // As Jinja's urlencode and quote write it.
      'p%22a%20ss%27w%26rd/%C3%A9',
      'p%22a+ss%27w%26rd%2F%C3%A9',
      `'p"a ss'"'"'w&rd/é'`,
      JSON.stringify(secret),
      `'${secret.replaceAll("'", "'\\''")}'`,
    ]
    for (const form of forms) expect(redactor.text(`x ${form} y`)).toMatch(/^x ["']?\*\*\*=*["']? y$/)
  })

  it('masks a password inside a longer base64 string, at any offset', () => {
    const redactor = createRedactor()
    redactor.add('S3cr3t-registry')
    for (const user of ['a', 'ab', 'abc', 'app:', ''])
      for (const rest of ['', '\n', '@host', ' and more']) {
        const encoded = Buffer.from(`${user}:S3cr3t-registry${rest}`).toString('base64')
        const [before = '', after = ''] = redactor.text(encoded).split('***')
        // The unmasked rest decodes only to the text around the secret.
        expect(Buffer.from(before, 'base64').toString()).toBe(
          `${user}:`.slice(0, Math.floor((before.length * 6) / 8)),
        )
        expect(`${before}${after}`.length).toBeLessThan(encoded.length - 18)
      }
  })

  it('masks each line of a key, and its line-wrapped base64 encoding', () => {
    const redactor = createRedactor()
    redactor.add(pem)
    const lines = pem.trim().split('\n').slice(1, -1)
    const shown = redactor.text(
      [
        pem.replaceAll('\n', '\n    '),
        JSON.stringify(pem.split('\n')),
        Buffer.from(pem).toString('base64').replace(/.{76}/g, '$&\n'),
      ].join('\n---\n'),
    )
    for (const line of lines) expect(shown).not.toContain(line)
    expect(shown).toContain('-----BEGIN PRIVATE KEY-----')
    for (const piece of Buffer.from(pem.trim())
      .toString('base64')
      .match(/.{1,76}/g)!)
      expect(shown).not.toContain(piece)
  })

  it('masks an arbitrary secret in arbitrary text', async () => {
    const texts = fc.string({ unit: 'binary' })
    await fc.assert(
      fc.property(fc.string({ minLength: 4 }), texts, texts, (secret, before, after) => {
        const redactor = createRedactor()
        redactor.add(new Secret(secret))
        const shown = redactor.text(before + secret + after)
        return secret.trim().length < 4 || '***'.includes(secret) || !shown.includes(secret.trim())
      }),
    )
  })

  it('leaves text without secrets unchanged', async () => {
    await fc.assert(
      fc.property(fc.string(), (text) => {
        const redactor = createRedactor()
        redactor.add('a secret that no text holds')
        return redactor.text(text) === text
      }),
    )
  })

  it('masks a newly added secret in text that it has processed before', () => {
    const redactor = createRedactor()
    redactor.add('first secret')
    expect(redactor.text('name: second secret')).toBe('name: second secret')
    redactor.add('second secret')
    expect(redactor.text('name: second secret')).toBe('name: ***')
    expect(redactor.clean({ 'second secret': ['first secret'] })).toEqual({ '***': ['***'] })
  })

  it('masks the longest match among secrets with a common prefix', () => {
    const redactor = createRedactor()
    for (const end of ['a', 'ab', 'c'.repeat(5000)]) redactor.add(`the same${end}`)
    expect(redactor.text('the samed')).toBe('the samed')
    expect(redactor.text(`the sameab the same${'c'.repeat(5001)}`)).toBe('*** ***c')
  })

  it('masks numeric secrets, both as numbers and in text', () => {
    const redactor = createRedactor()
    redactor.add({ pin: 48151623 })
    expect(redactor.clean({ msg: 48151623, other: 4815, text: 'the pin is 48151623' })).toEqual({
      msg: '***',
      other: 4815,
      text: 'the pin is ***',
    })
  })

  it('masks the parts of an output that a later task may extract', () => {
    const redactor = createRedactor()
    redactor.addOutput('{"access_token": "S3cr3t-access", "expires": 3600, "nested": [{"id": 123456789}]}')
    redactor.addOutput('user: app\npassword: S3cr3t-line\n')
    redactor.addOutput('Your token is eyJhbGciOi5J9.abc123, keep it')
    expect(redactor.text('S3cr3t-access password: S3cr3t-line eyJhbGciOi5J9.abc123')).toBe('*** *** ***')
    expect(redactor.clean(123456789)).toBe('***')
  })

  it('does not treat host names or common words in an output as secrets', () => {
    const redactor = createRedactor(['web-1'])
    for (const output of ['web-1', 'changed', 'true', '']) redactor.addOutput(output)
    expect(redactor.text('web-1 changed: true')).toBe('web-1 changed: true')
    redactor.add('web-1')
    expect(redactor.text('web-1')).toBe('***')
  })

  it('does not mask very short secrets', () => {
    const redactor = createRedactor()
    redactor.add('abc')
    expect(redactor.text('abc')).toBe('abc')
  })

  it('a Secret hides its value in strings, JSON and inspect', () => {
    const secret = new Secret('hunter22')
    expect(
      [`${secret}`, JSON.stringify({ secret }), inspect(secret), inspect({ a: [secret] })].join(),
    ).not.toContain('hunter22')
    expect(secret.reveal()).toBe('hunter22')
  })
})

/** Masks by trying every form at every position: the longest wins, and of equal ones the first. */
function plainlyMasked(secrets: readonly string[], input: string): string {
  const forms = secrets
    .map((secret) => secret.trim())
    .filter((secret) => secret.length >= 4)
    .flatMap(piecesOf)
    .flatMap(formsOf)
    .filter(({ text }) => text.length >= 4)
    .sort((a, b) => b.text.length - a.text.length)
  const edge = (at: number, count = 0) => (count > 0 && /[\w+/=-]/.test(input[at] ?? '') ? 1 : 0)
  let [output, done] = ['', 0]
  for (let at = 0; at < input.length; at = Math.max(at + 1, done)) {
    const form: Form | undefined = forms.find(({ text }) => input.startsWith(text, at))
    if (!form) continue
    output += `${input.slice(done, Math.max(done, at - edge(at - 1, form.edges?.[0])))}***`
    done = at + form.text.length + edge(at + form.text.length, form.edges?.[1])
  }
  return output + input.slice(done)
}

describe('many similar secrets', () => {
  it('are masked as by a plain search, also if they arrive between the texts', async () => {
    const tail = fc.string({ unit: fc.constantFrom(...`aab0 '"\\/?é\n`), maxLength: 12 })
    const secret = fc
      .tuple(fc.constantFrom('aaaa', 'same start ', 'YWFh'), tail)
      .map((parts) => parts.join(''))
    const round = fc.tuple(
      fc.array(secret, { minLength: 1, maxLength: 25 }),
      fc.array(fc.tuple(fc.nat(), tail), { maxLength: 3 }),
    )
    await fc.assert(
      fc.property(fc.array(round, { maxLength: 4 }), (rounds) => {
        const redactor = createRedactor()
        const known: string[] = []
        for (const [secrets, picks] of rounds) {
          redactor.add(secrets)
          known.push(...secrets)
          const forms = known.flatMap(formsOf)
          const input = picks.map(([at, after]) => forms[at % forms.length]!.text + after).join('')
          expect(redactor.text(input)).toBe(plainlyMasked(known, input))
        }
      }),
    )
  })

  it('are each masked in a long output', () => {
    const lines = Array.from({ length: 50_000 }, (_, at) => `INSERT INTO t VALUES (${at});`)
    const redactor = createRedactor()
    redactor.addOutput(lines.join('\n'))
    expect(redactor.text(lines.toReversed().join(' '))).toBe(lines.map(() => '***').join(' '))
    expect(redactor.text(Buffer.from(lines[777]!).toString('hex'))).toBe('***')
  })
})
