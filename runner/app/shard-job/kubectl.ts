import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'

/** A kubectl failure. The message is kubectl's error output. */
export class KubectlError extends Error {}

/** The user's kubectl, bound to the context and namespace of a run. */
export interface Kubectl {
  /** Runs kubectl and returns its stdout. @throws KubectlError */
  run(args: readonly string[], input?: string): Promise<string>
  /** Streams stdout line by line until kubectl exits or the signal is aborted. @throws KubectlError */
  follow(args: readonly string[], onLine: (line: string) => void, signal: AbortSignal): Promise<void>
}

const timeoutMs = 90_000

export function createKubectl(context: string | undefined, namespace: string | undefined): Kubectl {
  const flags = [
    ...(context === undefined ? [] : [`--context=${context}`]),
    ...(namespace === undefined ? [] : [`--namespace=${namespace}`]),
  ]
  return {
    async run(args, input) {
      const lines: string[] = []
      await start([...flags, ...args], (line) => lines.push(line), AbortSignal.timeout(timeoutMs), input)
      return lines.join('\n')
    },
    follow: (args, onLine, signal) => start([...flags, ...args], onLine, signal),
  }
}

/** Pins kubectl to the current context and namespace, so that changing the kubeconfig during a run has no effect. */
export async function pinnedKubectl(
  context: string | undefined,
  namespace: string | undefined,
): Promise<Kubectl> {
  const kubectl = createKubectl(context, undefined)
  const config = JSON.parse(await kubectl.run(['config', 'view', '--output=json'])) as {
    'current-context'?: string
    contexts?: readonly { name: string; context: { namespace?: string } }[] | null
  }
  const name = context ?? (config['current-context'] || undefined)
  // Inside a pod, kubectl has no context and defaults to the pod's namespace.
  const defaultNamespace = process.env.KUBERNETES_SERVICE_HOST ? undefined : 'default'
  const contextNamespace = config.contexts?.find((each) => each.name === name)?.context.namespace
  return createKubectl(name, namespace ?? (contextNamespace || defaultNamespace))
}

function start(
  args: string[],
  onLine: (line: string) => void,
  signal: AbortSignal,
  input?: string,
): Promise<void> {
  // Detach kubectl so that Ctrl-C in the terminal does not reach it.
  const child = spawn('kubectl', args, { detached: true, signal, killSignal: 'SIGKILL' })
  let errors = ''
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    errors = (errors + text).slice(-2000)
  })
  child.stdin.on('error', () => undefined).end(input)
  createInterface({ input: child.stdout }).on('line', onLine)
  return new Promise((resolve, reject) => {
    child.on('error', ({ code, message }: NodeJS.ErrnoException) => {
      const messagesByCode = {
        ENOENT: 'kubectl is not in PATH',
        ABORT_ERR: 'kubectl got no response from the API server in time',
      }
      reject(new KubectlError(messagesByCode[code as keyof typeof messagesByCode] ?? message))
    })
    child.on('close', (code) => {
      if (code === 0) resolve()
      else reject(new KubectlError(withoutLogLines(errors) || `kubectl ended with exit code ${code}`))
    })
  })
}

/** Removes the log lines that kubectl prints for each failed attempt before the actual error. */
const withoutLogLines = (text: string): string =>
  text.replace(/^(?:[EWI]\d{4} |.*Unhandled Error).*\n/gm, '').trim()
