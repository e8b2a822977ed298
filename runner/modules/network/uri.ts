import { basename } from 'node:path'
import type { z } from 'zod'
import { type GuardState, probeGuards } from '../commands/creates-removes.js'
import { applyFile } from '../files/lib/apply.js'
import { attributesOf } from '../files/lib/attributes.js'
import { contentOf } from '../files/lib/content.js'
import { type FileChanges, planFile } from '../files/lib/plan.js'
import { maxDiffBytes, probeFile } from '../files/lib/probe.js'
import { needsPolicyContext } from '../files/lib/selinux-context.js'
import { webProxy } from '../files/lib/web-get.js'
import { servedName } from '../files/response-headers.js'
import { isAnsibleTask } from '../kit/ansible-task.js'
import { ifRemote } from '../kit/host-paths.js'
import type { Change, ProbeHost } from '../kit/module.js'
import { defineModule } from '../kit/module.js'
import { shellScript } from '../kit/script.js'
import { parseResponse, type UriResponse } from './uri/answer.js'
import { type Args, args, isReadOnly } from './uri/args.js'
import { configOf } from './uri/request.js'

// curl reads its configuration from stdin, so that secrets do not appear in the process list.
const body = `${webProxy}command -v curl >/dev/null 2>&1 || { echo 'curl is not installed on this host' >&2; exit 1; }
web_proxy
send() {
  printf '%s' "$config" | curl -sS -K - -w '\\n%{http_code}\\t%{content_type}\\t%{url_effective}\\t%{num_redirects}\\t%{redirect_url}\\t%{size_header}\\t%{time_total}'
}
case $src in
  '') send ;;
  # A file from the controller arrives on stdin. Pass it through cat, because curl can open it by path only if it is a pipe.
  -) cat | send 3<&0 ;;
  *)
    # Check the file first, because curl would send an empty body for an unreadable file.
    if [ ! -f "$src" ] || [ ! -r "$src" ]; then printf '%s\\n' "cannot read $src" >&2; exit 1; fi
    send
    ;;
esac`
const readScript = shellScript('uri-read', 'probe', ['config', 'use_proxy', 'src'], body)
const sendScript = shellScript('uri-send', 'apply', ['config', 'use_proxy', 'src'], body)

/** Sends an HTTP request from the host. */
export const uri = defineModule({
  name: 'uri',
  probeHasEffects: true,
  doc: {
    summary: 'Send an HTTP request from the host',
    description:
      'The host needs curl. GET, HEAD and OPTIONS are also sent in check mode and report a change only if they change ' +
      'the file `dest`. Other methods are never repeated automatically, and report a change unless the task is in Jinja.',
    examples: [
      '- name: Wait for the registry\n  uri: { url: https://registry.example/v2/, status_code: [200, 401] }\n  register: answer\n  retries: 5\n  until: answer.status === 200',
      '- name: Send a notification\n  uri: { url: https://hooks.example/done, method: POST, body_format: json, body: { cluster: a } }',
    ],
  },
  args: args as z.ZodType<Args>,
  canOverlap: true,
  sourceOnHost: ({ remote_src }) => ifRemote(remote_src),
  prepare: async (args: Args, controller): Promise<Args> =>
    args.src === undefined || args.remote_src
      ? args
      : { ...args, sent: await controller.readFile(controller.find('files', args.src)) },
  async probe(host, args: Args): Promise<State> {
    const { skip } = await probeGuards(host, args, !isAnsibleTask(args))
    if (skip !== undefined) return { skip }
    if (!isReadOnly(args)) return {}
    const response = parseResponse(args, await host.run(readScript(valuesOf(args), runOptions(args))))
    return args.dest === undefined
      ? { answer: response }
      : { answer: response, work: await planBody(host, args, response) }
  },
  diff(args, { skip, answer, work }): Change<FileChanges | undefined> | undefined {
    if (skip !== undefined || (answer && !work)) return undefined
    if (work) return work
    return { summary: [`${args.method} ${args.url}`], data: undefined }
  },
  async apply(host, args, { data }) {
    if (data) return { ...(await applyFile(host, data)) }
    const response = parseResponse(args, await host.run(sendScript(valuesOf(args), runOptions(args))))
    const work = args.dest === undefined ? undefined : await planBody(host, args, response)
    if (work) return { ...response.fields, ...(await applyFile(host, work.data)) }
    return isAnsibleTask(args) ? { ...response.fields, changed: false } : response.fields
  },
  result: (args, { skip, answer }) => ({
    url: args.url,
    ...answer?.fields,
    ...(skip === undefined ? {} : { msg: `request not sent: ${skip}` }),
  }),
})

interface State extends GuardState {
  /** The response, if the request is read-only and the probe has sent it. */
  readonly answer?: UriResponse
  /** The planned write of the response body to `dest`. */
  readonly work?: Change<FileChanges> | undefined
}

async function planBody(
  host: ProbeHost,
  args: Args,
  { body, headers }: UriResponse,
): Promise<Change<FileChanges> | undefined> {
  const { dest, url } = args
  const content = contentOf(body)
  const base = isAnsibleTask(args)
    ? servedName(url, headers)
    : basename(new URL(url).pathname) || 'index.html'
  const request = {
    path: dest!,
    base,
    follow: isAnsibleTask(args),
    wantedSha: content.sha256,
    contentLimit: maxDiffBytes,
    policy: needsPolicyContext(args),
  }
  return planFile(
    { attributes: attributesOf(args), content, follow: true, replacesLink: true },
    await probeFile(host, request),
  )
}

const runOptions = ({ timeout, sent }: Args) => ({ timeoutMs: (timeout + 10) * 1000, stdin: sent })

const valuesOf = (args: Args) => ({
  config: configOf(args),
  use_proxy: args.use_proxy ? 'yes' : 'no',
  src: args.sent ? '-' : (args.src ?? ''),
})
