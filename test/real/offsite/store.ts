import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ensureImage, hashOf } from '../../lab/image.js'
import { type Lab, stateOf } from '../../lab/lab.js'
import { runOrThrow } from '../../lab/run.js'
import { eventually } from '../driver/eventually.js'

export const keys = { id: 'lab-access-key', secret: 'PLANTED-key-of-the-bucket' }
export const bucket = 'backups'
const port = 18333
const packages = ['seaweedfs=4.18', 'rclone=1.73.3']

/** A real S3 server, SeaweedFS. Only its S3 port is on the bridge of the lab; the rest is on loopback. */
export class Store {
  readonly endpoint: string
  private readonly dir: string
  private server: ChildProcess | undefined

  private constructor(
    private readonly address: string,
    labDir: string,
    readonly bin: string,
  ) {
    this.endpoint = `${address}:${port}`
    this.dir = join(labDir, 'store')
  }

  static async open(lab: Lab): Promise<Store> {
    const tools = await ensureImage(hashOf(packages), async (root) => {
      const options = ['--yes', '--quiet', '--override-channels', '--channel', 'conda-forge']
      await runOrThrow('micromamba', ['create', ...options, '--prefix', join(root, 'conda'), ...packages], {
        timeoutMs: 600_000,
      })
    })
    const store = new Store(`${stateOf(lab.dir).subnet}.1`, lab.dir, join(tools, 'conda/bin'))
    await store.start()
    return store
  }

  /** The settings of rclone without the keys. */
  get rcloneOptions(): string[] {
    return ['--s3-provider=Other', `--s3-endpoint=http://${this.endpoint}`]
  }

  rclone(...words: string[]): Promise<string> {
    const login = [`--s3-access-key-id=${keys.id}`, `--s3-secret-access-key=${keys.secret}`]
    return runOrThrow(join(this.bin, 'rclone'), [
      ...this.rcloneOptions,
      ...login,
      '--retries=1',
      '--low-level-retries=1',
      ...words,
    ])
  }

  /** Returns the names in a folder, in ascending order. */
  async list(folder: string): Promise<string[]> {
    return (await this.rclone('lsf', `:s3:${bucket}/${folder}`))
      .split('\n')
      .filter((name) => /^\w/.test(name))
      .sort()
  }

  async start(): Promise<void> {
    mkdirSync(this.dir, { recursive: true })
    const credentials = [{ accessKey: keys.id, secretKey: keys.secret }]
    const identities = [{ name: 'lab', credentials, actions: ['Admin', 'Read', 'List', 'Write'] }]
    writeFileSync(join(this.dir, 's3.json'), JSON.stringify({ identities }))
    const options = {
      dir: this.dir,
      ip: '127.0.0.1',
      'master.telemetry': false,
      'master.port': 19333,
      'master.volumeSizeLimitMB': 256,
      'volume.port': 18080,
      'volume.max': 64,
      'volume.preStopSeconds': 0,
      'filer.port': 18888,
      'filer.localSocket': 'filer.sock',
      s3: true,
      's3.config': 's3.json',
      's3.ip.bind': this.address,
      's3.port': port,
      's3.port.iceberg': 0,
      's3.localSocket': 's3.sock',
    }
    const words = Object.entries(options).map(([name, value]) => `-${name}=${value}`)
    this.server = spawn(join(this.bin, 'weed'), ['server', ...words], { cwd: this.dir, stdio: 'ignore' })
    await eventually(() => this.rclone('touch', `:s3:${bucket}/started`), 90_000)
  }

  async stop(): Promise<void> {
    const { server } = this
    if (server?.exitCode === null && server.kill('SIGKILL')) await once(server, 'exit')
  }
}
