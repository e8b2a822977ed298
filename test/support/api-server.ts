import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { generateKeyPairSync, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'

/** The directory where scripts/setup-kubernetes.sh installs its programs. */
export const kubernetesTools = resolve(import.meta.dirname, '../../.lab-kubernetes')
export const hasKubernetes = existsSync(join(kubernetesTools, 'installed'))

/** Go's garbage collector and idle threads would take over a quarter of the CPU time of each call of kubectl and Helm. */
export const goSettings = { GOGC: 'off', GOMEMLIMIT: '512MiB', GOMAXPROCS: '1' }

/** A real kube-apiserver and etcd on loopback. Without `controllers`, only tests change an object's status. */
export interface ApiServer {
  /** A home directory that contains the file `kubeconfig`. */
  readonly home: string
  readonly env: NodeJS.ProcessEnv
  kubectl(...words: string[]): Promise<string>
  stop(): Promise<void>
}

export async function startApiServer({ controllers = false, flags: more = {} } = {}): Promise<ApiServer> {
  const home = mkdtempSync(join(tmpdir(), 'tsplay-api-'))
  const env = {
    ...goSettings,
    HOME: home,
    KUBECONFIG: join(home, 'kubeconfig'),
    PATH: `${kubernetesTools}/server/bin:${process.env.PATH}`,
  }
  const [port, clientPort, peerPort] = await freePorts(3)
  writeCredentials(home, port!)
  const [etcd, peer] = [`http://127.0.0.1:${clientPort}`, `http://127.0.0.1:${peerPort}`]
  const log = openSync(join(home, 'log'), 'a')
  const start = (program: string, flags: object): ChildProcess =>
    spawn(
      program,
      Object.entries(flags).map(([name, value]) => `--${name}=${value}`),
      { cwd: home, env, stdio: ['ignore', log, log] },
    )
  const children = [
    start('etcd', { 'listen-client-urls': etcd, 'advertise-client-urls': etcd, 'listen-peer-urls': peer }),
    start('kube-apiserver', { ...serverFlags, ...more, 'etcd-servers': etcd, 'secure-port': port }),
  ]
  const exits = children.map((child) => once(child, 'exit'))
  const kubectl = async (...words: string[]) => (await promisify(execFile)('kubectl', words, { env })).stdout
  const stop = async () => {
    for (const child of children) child.kill('SIGKILL')
    await Promise.all(exits)
    closeSync(log)
    rmSync(home, { recursive: true, force: true })
  }
  const end = Date.now() + 100_000
  while (Date.now() < end && children.every((child) => child.exitCode === null)) {
    if (await kubectl('get', '--raw=/readyz', '--request-timeout=5s').catch(() => '')) {
      if (controllers) {
        children.push(start('kube-controller-manager', controllerFlags))
        exits.push(once(children.at(-1)!, 'exit'))
      }
      return { home, env, kubectl, stop }
    }
    await sleep(1000)
  }
  const output = readFileSync(join(home, 'log'), 'utf8').slice(-2000)
  await stop()
  throw new Error(`kube-apiserver did not start:\n${output}`)
}

/** No kubelet runs, so the controller of nodes would mark each as down. */
const controllerFlags = {
  kubeconfig: 'kubeconfig',
  'leader-elect': false,
  'secure-port': 0,
  controllers: '*,-node-lifecycle-controller',
}

const serverFlags = {
  'bind-address': '127.0.0.1',
  'advertise-address': '127.0.0.1',
  'endpoint-reconciler-type': 'none',
  'cert-dir': '.',
  'token-auth-file': 'tokens',
  'authorization-mode': 'AlwaysAllow',
  'anonymous-auth': false,
  'allow-privileged': true,
  'service-account-issuer': 'https://127.0.0.1',
  'service-account-key-file': 'key',
  'service-account-signing-key-file': 'key',
  'service-cluster-ip-range': '10.43.0.0/24',
}

function writeCredentials(home: string, port: number): void {
  const token = randomUUID()
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const kubeconfig = {
    'current-context': 'test',
    clusters: [
      {
        name: 'test',
        cluster: {
          server: `https://127.0.0.1:${port}`,
          'certificate-authority': join(home, 'apiserver.crt'),
        },
      },
    ],
    users: [{ name: 'test', user: { token } }],
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
  }
  writeFileSync(join(home, 'key'), privateKey.export({ type: 'sec1', format: 'pem' }))
  writeFileSync(join(home, 'tokens'), `${token},test,test,system:masters\n`)
  writeFileSync(join(home, 'kubeconfig'), JSON.stringify(kubeconfig), { mode: 0o600 })
}

async function freePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'))
  await Promise.all(servers.map((server) => once(server, 'listening')))
  const ports = servers.map((server) => (server.address() as AddressInfo).port)
  await Promise.all(servers.map((server) => once(server.close(), 'close')))
  return ports
}
