import type { Form } from './matcher.js'

/** Shorter lines of a secret are not masked separately, because lines such as `}` or `- name` appear in any text. */
const minLineLength = 8
/** The limit for PEM keys is lower, because their last line is often short but still secret. */
const minKeyLineLength = 4
const pemBorder = /^-----(BEGIN|END) .*-----$/

/** Returns a secret and its individual lines, since a key may be printed indented or as a list of lines. */
export function piecesOf(secret: string): string[] {
  const lines = secret.split(/\r?\n/).map((line) => line.trim())
  if (lines.length === 1) return [secret]
  const minLength = lines.some((line) => pemBorder.test(line)) ? minKeyLineLength : minLineLength
  return [secret, ...lines.filter((line) => line.length >= minLength && !pemBorder.test(line))]
}

/** A group of encodings. A text can contain one of their forms only if it matches `sign`. */
export interface Encodings {
  readonly sign: RegExp
  formsOf(text: string): Form[]
}

/** Returns the distinct forms that differ from the plain text. */
const others = (plain: string, texts: readonly string[]): Form[] =>
  [...new Set(texts)].flatMap((text) => (text === plain ? [] : { text }))

function quotedForms(text: string): Form[] {
  const json = JSON.stringify(text).slice(1, -1)
  return others(text, [
    json,
    json.replace(/[\u0080-\uffff]/g, (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`),
    text.replaceAll("'", "'\\''"),
    text.replaceAll("'", `'"'"'`),
  ])
}

function hexForms(text: string): Form[] {
  const hex = Buffer.from(text, 'utf8').toString('hex')
  return [{ text: hex }, { text: hex.toUpperCase() }]
}

function urlForms(text: string): Form[] {
  // Use the UTF-8 round trip, because URL encoding throws on a lone surrogate.
  const wellFormed = Buffer.from(text, 'utf8').toString('utf8')
  const component = encodeURIComponent(wellFormed)
  // Jinja's urlencode also escapes these characters, and keeps the slashes of a text.
  const strict = component.replace(/[!'()*]/g, (c) => `%${c.charCodeAt(0).toString(16).toUpperCase()}`)
  const url = [
    strict,
    strict.replaceAll('%2F', '/'),
    strict.replaceAll('%20', '+'),
    component,
    encodeURI(wellFormed),
    new URLSearchParams([['', wellFormed]]).toString().slice(1),
  ]
  const lower = url.map((form) => form.replace(/%(?:[A-F].|\d[A-F])/g, (code) => code.toLowerCase()))
  return others(text, [...url, ...lower])
}

/** The encodings that are masked: plain, JSON and shell-quoted, hex, URL and base64. This prevents leaks like CVE-2018-16876. */
export const encodings: readonly Encodings[] = [
  { sign: /^/, formsOf: (text) => [{ text }] },
  { sign: /\\|'"'/, formsOf: quotedForms },
  { sign: /[0-9a-f]{8}/i, formsOf: hexForms },
  { sign: /[%+]/, formsOf: urlForms },
  { sign: /[\w+/-]{4}/, formsOf: base64Forms },
]

/** Returns a text in all encodings. */
export const formsOf = (text: string): Form[] => encodings.flatMap((each) => each.formsOf(text))

/** The line lengths at which `base64` and `openssl base64` wrap their output. */
const lineLengths = [76, 64]

/**
 * Returns the base64 forms of a secret inside a longer text, such as `user:password`. Base64 encodes three bytes as four
 * characters, so there are three possible alignments. `edges` marks the end characters that also encode neighbouring bytes.
 */
function base64Forms(secret: string): Form[] {
  const padded = Buffer.from(`\0\0${secret}`, 'utf8')
  const forms: Form[] = []
  for (let offset = 0; offset < 3; offset++) {
    const bits = 8 * (offset + padded.length - 2)
    const text = padded
      .toString('base64', 2 - offset)
      .slice(offset === 0 ? 0 : offset + 1, Math.floor(bits / 6))
    forms.push({ text, edges: [offset === 0 ? 0 : 1, bits % 6 === 0 ? 0 : 1] })
  }
  const whole = forms[0]!.text
  for (const length of lineLengths)
    if (whole.length > length)
      for (let at = 0; at < whole.length; at += length) forms.push({ text: whole.slice(at, at + length) })
  for (const form of forms.filter(({ text }) => /[+/]/.test(text)))
    forms.push({ ...form, text: form.text.replaceAll('+', '-').replaceAll('/', '_') })
  return forms
}
