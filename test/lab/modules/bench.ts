import { join } from 'node:path'
import type { Completed } from '../../../runner/modules/kit/module.js'
import { quote } from '../../../runner/transport/quote.js'
import type { Script } from '../../../runner/transport/transport.js'
import { type Case, type CaseFixture, localController, writeFiles } from '../../support/cases.js'
import type { LabModuleHost } from './hosts.js'

/** The parent of the case directories on a host. It is not /tmp, which is a separate mount that the controller cannot see. */
const home = '/srv/cases'

let count = 0

/** A lab host and the path of its file system on the controller. */
export interface LabBenchHost {
  readonly host: LabModuleHost
  readonly root: string
}

/** Creates a case's directory on a lab host. The controller's files are on the host too, so the setup script can add to them. */
export async function labBench(one: Case, { host, root }: LabBenchHost): Promise<CaseFixture> {
  const base = `${home}/${count++}`
  const dir = `${base}/host`
  const log = { runs: 0, uploads: 0 }
  const environment = { HOME: dir, DIR: dir, CONTROLLER: `${base}/controller`, HOST: host.name }
  const sh = async (body: string) => {
    const program = `umask 022\ncd ${dir}\n${body}`
    const done = await host.run({ body: 'exec sh -eu -c "$program"', vars: { program }, environment })
    if (done.code !== 0) throw new Error(`${body}\n${done.code}: ${done.stderr}${done.stdout}`)
    return done.stdout.toString()
  }
  await host.query({ body: `umask 022; rm -rf ${base}; mkdir -p ${dir}` })
  writeFiles(join(root, base, 'controller'), one.files ?? {})
  const counted = (run: (script: Script) => Promise<Completed>) => (script: Script) => {
    log.runs += 1
    return run({ ...script, environment: { ...script.environment, HOME: dir } })
  }
  return {
    dir,
    controllerDir: join(root, base, 'controller'),
    host: {
      ...host,
      log,
      run: counted((script) => host.run(script)),
      query: counted((script) => host.query(script)),
      upload(content, path) {
        log.uploads += 1
        return host.upload(content, path)
      },
    },
    controller: localController(join(root, base, 'controller')),
    sh,
    listing: () => sh(listing),
    async close() {
      if (one.cleanup) await sh(one.cleanup)
      await host.query({ body: `rm -rf ${quote(base).toString()}` })
    },
  }
}

const listing = `find . -exec stat -c '%n %f %u %g %s %Y %Z %i' {} + | sort`
