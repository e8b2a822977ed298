import type { EtcdHost, EtcdMember, Look } from './types.js'

const hostOf = (url: string): string => new URL(url).hostname.replace(/^\[|\]$/g, '')

/** Parses the output of look.sh. */
export function parseLook(output: string): Look {
  const [head = '', ...files] = output.split(/^== /m)
  const values = (key: string) =>
    [...head.matchAll(new RegExp(`^${key} (.*)$`, 'gm'))].map(([, rest]) => rest!)
  const pem = (path: RegExp) =>
    files
      .find((file) => path.test(file.split('\n')[0]!))
      ?.replace(/.*\n/, '')
      .trim() ?? null
  const healthy = values('healthy').map(hostOf)
  const members = values('member').map((line): EtcdMember => {
    const [id = '', , name = '', peer = '', , learner] = line.split(', ')
    const address = hostOf(peer)
    return { id, name, address, learner: learner === 'true', healthy: healthy.includes(address) }
  })
  return {
    has: values('has') as Look['has'],
    loaded: values('loaded')[0] ?? null,
    release: values('release')[0] ?? null,
    staged: values('staged'),
    members,
    revision: Number(values('revision')[0] ?? 0),
    alarms: [...new Set(values('alarm'))],
    ca: pem(/\/ca\.crt$/),
    certificate: pem(/\/(member|apiserver-etcd-client)\.crt$/),
  }
}

type Read = Pick<EtcdHost, 'look'>

/** Whether a host has the data of a member that has worked. */
export const hasMember = ({ look }: Read): boolean =>
  look?.has.includes('joined') === true && look.has.includes('data')

/** Returns what the first member with a quorum has reported. */
export const answerOf = (hosts: readonly Read[]): Look | undefined =>
  hosts.find(({ look }) => look?.members.length)?.look ?? undefined

export const labelOf = ({ name, address }: EtcdMember): string => (name ? `${name} (${address})` : address)
