import { isIP } from 'node:net'
import { ModuleFailure, z } from 'tsplay'
import { int, isCommand, port, splitShellWords, text, word } from 'tsplay/kit'

const maxAgents = 200

/** The settings that all containers are created with. They cannot be changed afterwards. */
export interface Settings {
  readonly image: string
  readonly servers: number
  readonly address: string
  readonly port: number
  readonly publish: readonly string[]
  readonly server_args: readonly string[]
  readonly agent_args: readonly string[]
  readonly run_args: readonly string[]
}

const matching = (pattern: RegExp, rule: string) => text.refine((value) => pattern.test(value), rule)

const address = text.refine(
  (value) => isIP(value) !== 0 || /^\w[\w.-]*$/.test(value),
  'must be a host name or an IP address',
)
const commandLine = text.refine(
  (line) => line.trim() === '' || isCommand(line),
  'has a quote that is not closed',
)

export const requestArgument = z.strictObject({
  name: matching(
    /^[a-z](?:[a-z0-9-]{0,38}[a-z0-9])?$/,
    'must begin with a letter, and have up to 40 lower-case letters, digits and hyphens',
  ).describe('Name of the cluster.'),
  agents: int
    .refine((count) => count >= 0 && count <= maxAgents, `must be a number from 0 to ${maxAgents}`)
    .nullish()
    .describe('Number of agents.'),
  servers: int
    .refine((count) => [1, 3, 5, 7].includes(count), 'must be 1, 3, 5 or 7')
    .nullish()
    .describe('Number of servers.'),
  version: matching(/^v\d+\.\d+\.\d+(?:-rc\d+)?[+-]k3s\d+$/, 'must be a version such as v1.37.4+k3s1')
    .nullish()
    .describe('The k3s version.'),
  image: word.nullish().describe('The image, with a tag unless `version` is set.'),
  address: address.nullish().describe('The address of the Docker host for clients.'),
  default_address: address.default('127.0.0.1').describe('The address of a new cluster without `address`.'),
  port: port.nullish().describe('The port of the API on the Docker host.'),
  publish: z
    .array(
      matching(
        /^(?:(?:[\d.]+|\[[\da-f:]+\]):)?[\d-]+:[\d-]+(?:\/(?:tcp|udp|sctp))?$/,
        'must be like 8080:80',
      ),
    )
    .nullish()
    .describe('More ports of the first server.'),
  server_args: commandLine.nullish().describe('Arguments of `k3s server`.'),
  agent_args: commandLine.nullish().describe('Arguments of `k3s agent`.'),
  run_args: commandLine.nullish().describe('Options of `docker run`.'),
})

export type Request = z.output<typeof requestArgument>

export const refusal = (problem: string): ModuleFailure =>
  new ModuleFailure([problem]).coded('wrong-option').concluding('Nothing was changed')

/** Reserved options, which the role sets itself or depends on. */
const reservedK3sFlags =
  /^(?:-[tsd]|--(?:token|token-file|agent-token|server|node-name|with-node-id|data-dir|https-listen-port|disable-agent|write-kubeconfig))(?:=|$)/
const reservedDockerFlags = /^(?:-[hp]|--(?:name|hostname|net|network|ip|rm|restart|publish|init))(?:=|$)/

function wordsOf(variable: string, line: string | null | undefined, reserved: RegExp): string[] | undefined {
  if (line === null || line === undefined) return undefined
  const words = splitShellWords(line)
  const conflict = words.find((each) => reserved.test(each))
  if (conflict !== undefined)
    throw refusal(
      `k3s_docker_${variable} cannot have ${conflict.split('=')[0]}, because the role depends on it`,
    )
  return words
}

function imageOf({ image, version }: Request): string | undefined {
  const tag = version?.replace('+', '-')
  if (!image || !/[:@][^/]*$/.test(image)) {
    if (image && !tag) throw refusal(`k3s_docker_image ${image} has no tag: add one, or set k3s_version`)
    return tag && `${image ?? 'rancher/k3s'}:${tag}`
  }
  if (tag && !image.includes(`:${tag}`))
    throw refusal(
      `k3s_docker_image ${image} does not have the tag of k3s_version, ${tag}: remove one of them`,
    )
  return image
}

/**
 * Returns the settings that the request sets explicitly.
 * @throws ModuleFailure if they contradict each other or use a reserved option
 */
export function givenSettings(request: Request): Partial<Settings> {
  const { servers, address, port, publish } = request
  const all = {
    ...{ image: imageOf(request), servers, address, port, publish },
    server_args: wordsOf('server_args', request.server_args, reservedK3sFlags),
    agent_args: wordsOf('agent_args', request.agent_args, reservedK3sFlags),
    run_args: wordsOf('run_args', request.run_args, reservedDockerFlags),
  }
  return Object.fromEntries(Object.entries(all).filter(([, value]) => value !== null && value !== undefined))
}
