import { type ApplyHost, HostError, ModuleFailure } from '../../modules/kit/module.js'
import { ConnectError } from '../../transport/transport.js'

/** Returns a host whose loss fails the task, with the field `lost`. Otherwise the task's own host would count as unreachable. */
export function asPeer(host: ApplyHost): ApplyHost {
  const fail = (error: unknown): never => {
    const isLost =
      error instanceof ConnectError
        ? error.code !== 'locked'
        : error instanceof HostError && error.kind !== 'aborted'
    throw isLost ? new ModuleFailure(`${host.name}: ${(error as Error).message}`, { lost: host.name }) : error
  }
  return {
    ...host,
    run: (script) => host.run(script).catch(fail),
    query: (query) => host.query(query).catch(fail),
    upload: (content, path) => host.upload(content, path).catch(fail),
    stream: (script, pipes) => host.stream!(script, pipes).catch(fail),
  }
}
