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

/** Returns a text's encodings: plain, base64, hex, URL, JSON and shell-quoted. This prevents leaks like CVE-2018-16876. */
export function formsOf(text: string): Form[] {
  const bytes = Buffer.from(text, 'utf8')
  const json = JSON.stringify(text).slice(1, -1)
  const hex = bytes.toString('hex')
  // Use the UTF-8 round trip, because URL encoding throws on a lone surrogate.
  const wellFormed = bytes.toString('utf8')
  // Jinja's urlencode also escapes these characters, and keeps the slashes of a text.
  const strict = encodeURIComponent(wellFormed).replace(
    /[!'()*]/g,
    (c) => `%${c.charCodeAt(0).toString(16).toUpperCase()}`,
  )
  const url = [
    strict,
    strict.replaceAll('%2F', '/'),
    strict.replaceAll('%20', '+'),
    encodeURIComponent(wellFormed),
    encodeURI(wellFormed),
    new URLSearchParams([['', wellFormed]]).toString().slice(1),
  ]
  const written = [
    text,
    json,
    json.replace(/[\u0080-\uffff]/g, (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`),
    text.replaceAll("'", "'\\''"),
    text.replaceAll("'", `'"'"'`),
    hex,
    hex.toUpperCase(),
    ...url,
    ...url.map((form) => form.replace(/%[0-9A-F]{2}/g, (code) => code.toLowerCase())),
  ]
  return [...[...new Set(written)].map((form) => ({ text: form })), ...base64Forms(bytes)]
}

/** The line lengths at which `base64` and `openssl base64` wrap their output. */
const lineLengths = [76, 64]

/**
 * Returns the base64 forms of a secret inside a longer text, such as `user:password`. Base64 encodes three bytes as four
 * characters, so there are three possible alignments. `edges` marks the end characters that also encode neighbouring bytes.
 */
function base64Forms(bytes: Buffer): Form[] {
  const alignments = [0, 1, 2].map((offset): Form => {
    const encoded = Buffer.concat([Buffer.alloc(offset), bytes]).toString('base64')
    const first = offset === 0 ? 0 : offset + 1
    const bits = 8 * (offset + bytes.length)
    return {
      text: encoded.slice(first, Math.floor(bits / 6)),
      edges: [offset === 0 ? 0 : 1, bits % 6 === 0 ? 0 : 1],
    }
  })
  const lines = lineLengths
    .filter((length) => alignments[0]!.text.length > length)
    .flatMap((length) => alignments[0]!.text.match(new RegExp(`.{1,${length}}`, 'g')) ?? [])
  const all = [...alignments, ...lines.map((text): Form => ({ text }))]
  const forUrls = all.map((form) => ({
    ...form,
    text: form.text.replaceAll('+', '-').replaceAll('/', '_'),
  }))
  return [...all, ...forUrls]
}
