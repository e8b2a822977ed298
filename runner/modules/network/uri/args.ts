import { z } from 'zod'
import { guardArgs } from '../../commands/creates-removes.js'
import { checkUnredirected, unredirectedHeaders, useProxy } from '../../files/lib/download.js'
import {
  attributes,
  bool,
  int,
  localPath,
  name,
  path,
  seconds,
  secretLine,
  secretText,
  text,
  withoutNul,
} from '../../kit/schema.js'
import { withoutEffect } from '../../kit/without-effect.js'

export const args = z
  .strictObject({
    url: text
      .refine((v) => /^https?:\/\/[^\s/]\S*$/.test(v) && URL.canParse(v), 'must be a URL of http or https')
      .describe('URL. The request is sent from the host.'),
    method: name
      .transform((v) => v.toUpperCase())
      .refine((v) => /^[A-Z]+$/.test(v), 'is not a method')
      .default('GET'),
    headers: z.record(z.string().regex(/^[A-Za-z0-9-]+$/), secretLine).default({}),
    body: withoutNul(
      z.union([secretText, z.record(z.string(), z.unknown()), z.array(z.unknown())]),
    ).optional(),
    src: localPath
      .optional()
      .describe('File to send as the body: of the controller or, with `remote_src`, of the host.'),
    remote_src: bool.default(false).describe('`src` is a path on the host.'),
    body_format: z
      .enum(['raw', 'json', 'form-urlencoded'])
      .default('raw')
      .describe('Format of a body that is a mapping or list.'),
    status_code: z
      .union([z.array(int), int.transform((v) => [v])])
      .default([200])
      .describe('Expected status codes. Any other status fails the task.'),
    return_content: bool
      .default(false)
      .describe('Return the response body as `content`. JSON bodies are always returned as `json`.'),
    url_username: secretLine.optional(),
    url_password: secretLine.optional(),
    user: secretLine.optional().describe('Alias of `url_username`.'),
    password: secretLine.optional().describe('Alias of `url_password`.'),
    force_basic_auth: bool
      .default(true)
      .describe('Accepted for compatibility: credentials are always sent with the first request.'),
    creates: guardArgs.creates,
    removes: guardArgs.removes,
    dest: path
      .optional()
      .describe(
        'File or directory on the host to save the response body to. The limit is 8 MiB; use `get_url` for larger files.',
      ),
    ...attributes,
    use_proxy: useProxy,
    validate_certs: bool.default(true),
    client_cert: path.optional().describe('TLS client certificate: a PEM file on the host.'),
    client_key: path.optional().describe('Private key of `client_cert`, if it is in another file.'),
    http_agent: secretLine.optional().describe('Value of the header `User-Agent`.'),
    ca_path: text.optional().describe('File on the host with trusted CA certificates.'),
    follow_redirects: z
      .union([z.enum(['all', 'safe', 'none', 'urllib2']), bool])
      .transform((v) => (v === 'safe' ? 'safe' : v === 'none' || v === false ? 'none' : 'all'))
      .default('safe')
      .describe('`safe`: follow redirects of GET, HEAD and OPTIONS only. `all`: of all methods.'),
    timeout: seconds.default(30).describe('Time limit for the whole request, in seconds.'),
    unredirected_headers: unredirectedHeaders,
    ...withoutEffect('force'),
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    if (value.src !== undefined && value.body !== undefined) issue('cannot be used together with body', 'src')
    if (value.src !== undefined && value.remote_src && !value.src.startsWith('/'))
      issue('with remote_src it must be an absolute path', 'src')
    if (value.follow_redirects !== 'none') checkUnredirected(value, issue)
    for (const [name, other] of [
      ['url_username', 'user'],
      ['url_password', 'password'],
    ] as const)
      if (value[name] !== undefined && value[other] !== undefined)
        issue(`is an alias of ${name}: set only one`, other)
    if (Array.isArray(value.body) && value.body_format === 'form-urlencoded' && !value.body.every(isPair))
      issue('with body_format: form-urlencoded, a list must contain pairs', 'body')
  })

const isPair = (part: unknown) => Array.isArray(part) && part.length === 2

export type Args = z.output<typeof args> & {
  /** Added by `prepare`: the content of `src` on the controller. */
  readonly sent?: Buffer
}

/** Returns whether the request method is read-only. */
export const isReadOnly = ({ method }: Args) => method === 'GET' || method === 'HEAD' || method === 'OPTIONS'
