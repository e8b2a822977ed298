import { commandText } from 'tsplay/kit'
import { damagedDatastore, isDamage } from '../../cluster/datastore/damage.js'
import { failedControllers, isControllerCrash } from '../../node/controllers.js'
import { tokenCopies } from '../../ownership/k3s/empty-token.js'

/** A known k3s failure and its remedy. */
interface KnownFailure {
  /** An extended regular expression (grep -E) that matches a log line. */
  readonly pattern: string
  readonly explanation: string
  /** Whether the failure is transient, so that starting k3s again will help (`true`) or might help (`'maybe'`). */
  readonly transient?: true | 'maybe'
}

const noAnswer: KnownFailure = {
  pattern:
    'connection refused|connection reset|socket disconnected|socket hang up|unexpected EOF|: EOF|ECONNRESET|i/o timeout|no route to host|deadline exceeded|ECONNREFUSED|EHOSTUNREACH|ETIMEDOUT',
  transient: 'maybe',
  explanation:
    'no server is reachable at the address of the cluster: check that a server runs, and that no firewall blocks this host',
}

const busyCluster: KnownFailure = {
  pattern: 'too many learner|unhealthy cluster|etcd cluster',
  explanation: 'another server is joining or down: wait for it, or repair it first',
  transient: true,
}

/** Whether a cause is also what a server logs after any crash: its own, or that of another server. */
export const isIndirect = (cause: string | null): boolean =>
  [noAnswer, busyCluster].some(({ explanation }) => explanation === cause)

const wrongController: KnownFailure = {
  pattern: failedControllers,
  explanation:
    'a controller cannot start: check kube-controller-manager-arg, kube-cloud-controller-manager-arg, and the files that they name',
}

/** k3s logs this each second at the level info, and waits forever. */
const missingCri = 'unknown service runtime[.]v1'

/** Newer releases fail the TLS check before they compare the hash. */
const otherCa = 'token CA hash does not match|CA cert validation failed.*unknown authority'

/** The servers reject the certificate of a kubelet without a Node, and k3s then fails to repeat its request with the token. */
const rejectedCertificate = 'ContentLength=[0-9]+ with Body length 0'

/** The start of the lines that a node logs for each failed attempt to reach its cluster. */
const failedAttempt = '(Failed to validate connection to cluster|server is not ready:).*'

/** Checked in order; the first match is reported. */
const knownFailures = (): readonly KnownFailure[] => [
  damagedDatastore,
  {
    pattern: 'critical configuration( value)? mismatch',
    explanation:
      'the settings of this server differ from the settings of the other servers: use the same server_config_yaml and variables for all servers',
  },
  {
    pattern: 'newer than datastore',
    explanation:
      'some files of this server are newer than the data of the cluster, for example after a restore: delete the files that the message names; k3s gets them from the cluster',
  },
  {
    pattern: 'Node password rejected',
    explanation:
      'the cluster has another password for this node name. If this host has only lost /etc/rancher/node/password, run on a server: ' +
      'k3s kubectl -n kube-system delete secret NAME.node-password.k3s. If that Secret does not exist, the cache of an API server has stalled: restart k3s on the servers, one at a time. ' +
      `Otherwise another node has this name, for example this host before it was reinstalled: remove the old node (${commandText('remove-node', { node: 'NAME' })}), or set another node-name for this host`,
  },
  {
    pattern: 'failed to normalize server token',
    explanation: `server/token in the data directory of k3s is empty or damaged: write the token into it. ${tokenCopies}`,
  },
  {
    pattern: otherCa,
    explanation:
      'the token belongs to another cluster, or to former CAs: check the token, and which cluster responds at the address in the message. With your own CAs, each certificate in server-ca.crt needs the key usage keyCertSign',
  },
  {
    pattern: rejectedCertificate,
    explanation: `the cluster has no node for the certificate of this kubelet: ${commandText('apply')} lets it register again`,
  },
  {
    pattern:
      'different token|encrypted with|token is not valid|invalid token|Unauthorized|not authorized|403 Forbidden',
    explanation: `the cluster rejects the token: check that it is the token of this cluster. If it is, the cache of an API server may have stalled: ${commandText('status')} shows which server to restart`,
  },
  {
    pattern: 'no bootstrap data found in datastore',
    explanation: `the first start of this server was interrupted before it stored the keys of the cluster: if the cluster is new, run ${commandText('reset')} and ${commandText('cluster')} again; otherwise check the token`,
  },
  {
    pattern: 'duplicate node name found',
    explanation: `etcd has a member of another server with this name: remove the old node (${commandText('remove-node', { node: 'NAME' })}), or set another node-name for this host`,
  },
  {
    pattern: 'not a member of the etcd cluster',
    explanation: `etcd does not know this server at this address: if the address has changed, ${commandText('status')} shows the repair; if the server was removed, reset its host (${commandText('reset', {}, 'HOST')}), and run ${commandText('scale')}`,
  },
  {
    pattern: 'tombstone file has been detected',
    explanation: `this server was removed from the cluster: reset its host (${commandText('reset', {}, 'HOST')}), then run ${commandText('scale')}, and it joins again`,
  },
  {
    pattern: 'failed to find interface with specified node ip',
    transient: 'maybe',
    explanation: `the Node has an address that the host no longer has: ${commandText('status')} shows the repair`,
  },
  {
    pattern: 'containerd exited',
    transient: 'maybe',
    explanation: 'containerd stopped: see agent/containerd/containerd.log in the data directory of k3s',
  },
  {
    pattern: missingCri,
    explanation:
      'containerd runs without its CRI plugin: check the setting snapshotter and the configuration of containerd, whose log has the cause. The containerd of k3s logs to agent/containerd/containerd.log in the data directory',
  },
  {
    pattern: 'flag provided but not defined|Incorrect Usage|unknown flag',
    explanation:
      'this k3s version does not support one of its arguments: check extra_server_args, extra_agent_args and the settings in config.yaml',
  },
  {
    pattern: 'unknown flannel backend',
    explanation:
      'flannel-backend has a value that this k3s version does not support: check server_config_yaml',
  },
  {
    pattern: 'unable to create new content in namespace|identity transformer tried to read encrypted data',
    explanation:
      'Secrets were encrypted with a key that this server does not have: set secrets-encryption as it was, or restore a backup',
  },
  {
    pattern: 'configured to not run on a host using cgroup v1',
    explanation:
      'this version needs cgroup v2: boot the host with it, or set kubelet-arg: [fail-cgroupv1=false]',
  },
  {
    pattern: 'address already in use',
    transient: 'maybe',
    explanation: 'another program holds a port that k3s needs: stop it',
  },
  {
    pattern: 'inotify.*(too many open files|no space left)',
    explanation:
      'the host is out of inotify watches: raise fs.inotify.max_user_instances and max_user_watches',
  },
  { pattern: 'no space left', explanation: 'a disk is full' },
  {
    pattern: 'memory cgroup|cgroup.*memory|failed to find memory',
    explanation:
      'the kernel has no memory controller; on a Raspberry Pi add cgroup_memory=1 cgroup_enable=memory to cmdline.txt and reboot',
  },
  { pattern: '[Ee]xec format error', explanation: 'the binary is for another CPU architecture' },
  busyCluster,
  noAnswer,
]

const patternFor = (transient: KnownFailure['transient']): string =>
  knownFailures()
    .filter((failure) => failure.transient === transient)
    .map(({ pattern }) => pattern)
    .join('|')

/** Extended regular expressions that match errors in the log. */
export const logPatterns = {
  /**
   * Matches the error levels of k3s, Kubernetes and etcd. Also matches some lower-level messages: the reasons why a node keeps
   * waiting (info) and the name of a mismatched setting (warning).
   */
  errors: `level=(error|fatal|panic)|^[EF][0-9]{4} |"level":"(error|fatal|panic)"|server is not ready:|critical configuration mismatched|Incorrect Usage|Failed to execute|^(panic|fatal error):|${missingCri}`,
  /** The errors with which k3s exits. */
  fatal: `level=fatal|"level":"fatal"|Shutdown request received|${failedControllers}`,
  /** Permanent errors that k3s would retry forever. */
  final: `${failedAttempt}(Node password rejected|${otherCa})|${missingCri}`,
  /** A refusal of the token. It is permanent too, unless the token is so new that a server does not know it yet. */
  refusal: `${failedAttempt}(not authorized|Unauthorized|invalid token)`,
  rejectedCertificate,
  /** Permanent errors that make k3s exit at every start. */
  lasting: patternFor(undefined),
  /** Transient errors that make k3s exit until another server is ready. */
  passing: patternFor(true),
} as const

/** A diagnosis based on the k3s log. */
export interface Explanation {
  /** The cause and its remedy, if known. */
  readonly cause: string | null
  /** The most recent errors, deduplicated and without timestamps. */
  readonly errors: readonly string[]
}

/** Formats a log line for display: strips the timestamp, and extracts the message from etcd's JSON lines. */
function formatLogLine(line: string): string {
  const [, json] = /^(\{.*\})$/.exec(line.trim()) ?? []
  if (json === undefined) return line.replace(/^time="[^"]*" /, '').trim()
  const [level, message, error] = ['level', 'msg', 'error'].map(
    (key) => new RegExp(`"${key}":"((?:[^"\\\\]|\\\\.)*)"`).exec(json)?.[1],
  )
  return `etcd ${level}: ${[message, error].filter((text) => text !== undefined).join(': ')}`
}

/** Whether an error is a consequence of the shutdown rather than its cause. */
const isConsequence = (line: string): boolean => /context canceled|server is stopping/.test(line)

/** kube-proxy logs this advice as an error at each start. */
const isAdvice = (line: string): boolean => line.includes('Kube-proxy configuration may be incomplete')

const isFatal = (line: string): boolean => new RegExp(logPatterns.fatal).test(line)

const mayPass = (line: string): boolean =>
  isConsequence(line) || new RegExp(`${logPatterns.passing}|${patternFor('maybe')}`).test(line)

/** The time, the process and the source file in a line of Kubernetes. */
const klogHeader = /^[EF]\d{4} [^\]]*\] /

/** Whether k3s has ended twice with a permanent error, or with the same unknown one. A single one may be from the process before a restart. */
export function isCrashing(lines: readonly string[]): boolean {
  const { lasting = [], others = [] } = Object.groupBy(lines.filter(isFatal), (line) =>
    new RegExp(logPatterns.lasting).test(line) ? 'lasting' : 'others',
  )
  const unknown = others
    .filter((line) => !mayPass(line))
    .map((line) => formatLogLine(line).replace(klogHeader, ''))
  return lasting.length >= 2 || new Set(unknown).size < unknown.length
}

/** Diagnoses a k3s failure from its log lines, given oldest first. */
export function explainFailure(lines: readonly string[]): Explanation {
  const errors = lines.filter((line) => new RegExp(logPatterns.errors).test(line) && !isAdvice(line))
  const findKnownFailure = (candidates: readonly string[]) =>
    knownFailures().find(({ pattern }) => candidates.some((line) => new RegExp(pattern).test(line)))
  // The fatal line names the cause; earlier errors may be unrelated, or caused by the shutdown.
  // With a damaged SQLite file, k3s retries without a fatal line.
  const fatal = errors.findLast((line) => isFatal(line) || isDamage(line))
  // Damage from before the fatal line has been repaired.
  const others = errors.filter((line) => !isDamage(line))
  const ofOthers = findKnownFailure(others)
  // Every crash of a server also causes connection errors.
  const isOwnCrash = fatal !== undefined && !isConsequence(fatal) && ofOthers === noAnswer
  // The other errors say nothing about a component that has named its own.
  const ofComponent = new RegExp(failedControllers).test(fatal ?? '') ? wrongController : undefined
  const fallback = isControllerCrash(fatal ?? '') ? ofComponent : isOwnCrash ? undefined : ofOthers
  const cause = (fatal === undefined ? undefined : findKnownFailure([fatal])) ?? fallback
  const causes = errors.filter((line) => !isConsequence(line))
  const shown = [...new Set((causes.length > 0 ? causes : errors).map(formatLogLine))].slice(-5)
  // In a crash loop, the next start logs more errors after the decisive one.
  const isEvidence = (line: string): boolean => cause !== undefined && new RegExp(cause.pattern).test(line)
  const evidence = shown.some(isEvidence) ? undefined : causes.findLast(isEvidence)
  const decisive = [evidence, fatal].flatMap((line) =>
    line === undefined || isConsequence(line) ? [] : formatLogLine(line),
  )
  return {
    cause: cause?.explanation ?? null,
    errors: [...shown.filter((line) => !decisive.includes(line)), ...new Set(decisive)].slice(-5),
  }
}
