import { commandText } from 'tsplay/kit'

/** Returns the value of the last `--name=value` or `--name value`. */
export function flagOf(argv: readonly string[], name: string): string | undefined {
  const at = argv.findLastIndex((word) => word === `--${name}` || word.startsWith(`--${name}=`))
  return at < 0 ? undefined : argv[at]!.slice(name.length + 3) || argv[at + 1]
}

export interface KubeletFiles {
  readonly argv: readonly string[]
  readonly config: { readonly staticPodPath?: string; readonly containerRuntimeEndpoint?: string }
  /** The server URLs in the kubelet's kubeconfig. */
  readonly servers: readonly string[]
  /** The host's listening TCP ports. */
  readonly listening: readonly number[]
}

/** Returns an error message unless the kubelet points to an unused local port, where the test starts its API server. */
function serverProblem({ servers, listening }: KubeletFiles): string | undefined {
  if (servers.length === 0)
    return 'the kubelet has no --kubeconfig with a server: give it one for the API server of the test, on 127.0.0.1'
  for (const server of servers) {
    const [, scheme, port] =
      /^(https?):\/\/(?:localhost|127\.0\.0\.1|\[::1\])(?::(\d+))?\/?$/.exec(server) ?? []
    if (scheme === undefined || listening.includes(Number(port ?? (scheme === 'http' ? 80 : 443))))
      return `the kubelet belongs to the cluster at ${server}, which the test would disturb: use ${commandText('verify')} there`
  }
  return undefined
}

/** Returns the static pod directory and the runtime socket, or the reason why the test cannot use this kubelet. */
export function readKubelet(
  files: KubeletFiles,
): { manifests: string; runtime: string } | { problem: string } {
  const { argv, config } = files
  const problem = serverProblem(files)
  if (problem !== undefined) return { problem }
  const manifests = flagOf(argv, 'pod-manifest-path') ?? config.staticPodPath
  if (!manifests?.startsWith('/'))
    return { problem: 'the test needs static pods: set staticPodPath of the kubelet to an absolute path' }
  const runtime = flagOf(argv, 'container-runtime-endpoint') ?? config.containerRuntimeEndpoint
  return { manifests, runtime: runtime || 'unix:///run/containerd/containerd.sock' }
}
