import { randomInt } from 'node:crypto'
import { storedPassword } from '../password.js'
import { fetchText, outputOf } from '../programs.js'
import { randomString } from '../random-string.js'
import { toText } from '../values/text.js'
import { fail, type Mapping, toMapping } from '../values/values.js'
import { flag, type Lookups, lookup, lookupWithInlineOptions } from './define.js'

const lines = (text: string): string[] => (text === '' ? [] : text.replace(/\r?\n$/, '').split(/\r?\n/))

/** Lookups that have side effects or nondeterministic results. */
export const effectLookups: Lookups = {
  lines: lookup('', (terms, _, { folders }) =>
    terms.flatMap((command) => lines(outputOf(toText(command), folders.at(-1)))),
  ),
  password: lookupWithInlineOptions('length chars seed encrypt', (file, options, { folders, keyring }) => [
    storedPassword(file, options, keyring, folders.at(-1)),
  ]),
  pipe: lookup('', (terms, _, { folders }) =>
    terms.map((command) => outputOf(toText(command), folders.at(-1)).trimEnd()),
  ),
  random_choice: lookup('', (terms) => {
    const items = terms.flat(1)
    return items.length === 0 ? [] : [items[randomInt(items.length)]]
  }),
  random_string: lookup(
    'length upper lower numbers special min_upper min_lower min_numeric min_special override_special override_all ' +
      'ignore_similar_chars similar_chars base64 seed',
    (terms, options) =>
      terms.length > 0
        ? fail('random_string takes only named options, such as length=12')
        : [randomString(options)],
  ),
  url: lookup(
    'username password force_basic_auth headers http_agent force timeout validate_certs use_proxy split_lines',
    (terms, options) =>
      terms
        .map((url) => download(toText(url), options))
        .flatMap((text) => (flag(options.split_lines ?? true) ? lines(text) : [text])),
  ),
}

/** Downloads a URL. Never uses a proxy, and sends credentials with the first request. */
function download(url: string, options: Mapping): string {
  const {
    username,
    password = '',
    headers = {},
    timeout,
    validate_certs = true,
    force_basic_auth = true,
  } = options
  if (flag(options.use_proxy) && Object.keys(process.env).some((name) => /^https?_proxy$/i.test(name)))
    fail('the lookup url does not support use_proxy=true: use the module uri')
  if (username && !flag(force_basic_auth)) fail('the lookup url supports only force_basic_auth=true')
  const basic = Buffer.from(`${toText(username ?? '')}:${toText(password)}`).toString('base64')
  const given = Object.entries(toMapping(headers)).map(([name, value]) => [name, toText(value)])
  if (username) given.push(['Authorization', `Basic ${basic}`])
  if (options.http_agent) given.push(['User-Agent', toText(options.http_agent)])
  if (flag(options.force)) given.push(['Cache-Control', 'no-cache'])
  return fetchText({
    url,
    headers: Object.fromEntries(given),
    ...(timeout !== undefined && { seconds: Number(toText(timeout)) }),
    checksCertificate: flag(validate_certs),
  })
}
