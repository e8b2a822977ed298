import { Secret } from '../../../secrets/secret.js'
import { jsonText } from '../../files/edit/json.js'
import { isAnsibleTask } from '../../kit/ansible-task.js'
import { reveal } from '../../kit/schema.js'
import { type Args, isReadOnly } from './args.js'

/** The maximum size of a response body in bytes. */
const limit = 8 * 1024 * 1024

/** Builds the curl configuration, with one option per line and quoted values. */
export function configOf(args: Args): string | Secret {
  const { headers, url_username: user = args.user, url_password: password = args.password } = args
  const body = bodyOf(args)
  const hasBody = body !== undefined || args.src !== undefined
  const type = { json: 'application/json', 'form-urlencoded': 'application/x-www-form-urlencoded', raw: '' }[
    args.body_format
  ]
  const hasType = Object.keys(headers).some((key) => key.toLowerCase() === 'content-type')
  const options: [string, string | Secret][] = [
    ['url', args.url],
    // Let curl infer GET and POST from the presence of a body, so that it follows redirects as browsers do.
    ...(args.method === (hasBody ? 'POST' : 'GET') || args.method === 'HEAD'
      ? []
      : ([['request', args.method]] as [string, string][])),
    ['max-time', `${args.timeout}`],
    ['max-filesize', `${limit}`],
    ['proto', '=http,https'],
    ...Object.entries(headers).map(([key, value]): [string, string] => [
      'header',
      `${key}: ${reveal(value)}`,
    ]),
    ...(type !== '' && !hasType && hasBody ? [['header', `Content-Type: ${type}`] as [string, string]] : []),
    ...(user === undefined
      ? []
      : [['user', `${reveal(user)}:${reveal(password ?? '')}`] as [string, string]]),
    ...(body === undefined ? [] : [['data-raw', reveal(body)] as [string, string]]),
    ...(
      [
        ['data-binary', args.src && `@${args.remote_src ? args.src : '/dev/fd/3'}`],
        ['cacert', args.ca_path],
        ['cert', args.client_cert],
        ['key', args.client_key],
        ['user-agent', args.http_agent],
      ] as const
    ).flatMap(([key, value]): [string, string | Secret][] => (value === undefined ? [] : [[key, value]])),
  ]
  const flags = [
    args.method === 'HEAD' ? 'head' : 'include',
    ...(args.follow_redirects === 'all' || (args.follow_redirects === 'safe' && isReadOnly(args))
      ? ['location']
      : []),
    ...(args.validate_certs ? [] : ['insecure']),
  ]
  const config = [...options.map(([key, value]) => `${key} = ${quoted(reveal(value))}`), ...flags].join('\n')
  const values = [...Object.values(headers), user, password, body, args.http_agent]
  return values.some((value) => value instanceof Secret) ? new Secret(`${config}\n`) : `${config}\n`
}

const escapes: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t', '\v': '\\v' }
const quoted = (value: string) =>
  `"${value.replace(/["\\]/g, '\\$&').replace(/[\n\r\t\v]/g, (char) => escapes[char]!)}"`

function bodyOf(args: Args): string | Secret | undefined {
  const { body, body_format } = args
  if (body === undefined || typeof body === 'string' || body instanceof Secret) return body
  if (body_format !== 'form-urlencoded')
    return isAnsibleTask(args) ? jsonText(body, true) : JSON.stringify(body)
  const pairs = Array.isArray(body) ? (body as [unknown, unknown][]) : Object.entries(body)
  // A list value becomes a repeated field.
  const flat = pairs.flatMap(([key, value]) =>
    (Array.isArray(value) ? value : [value]).map((one): [string, string] => [String(key), String(one)]),
  )
  return new URLSearchParams(flat).toString()
}
