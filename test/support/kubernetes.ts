import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, expect, vi } from 'vitest'
import { type ApiServer, hasKubernetes, startApiServer } from './api-server.js'
import { localController, runModule } from './cases.js'
import { findModule } from './library.js'
import { localHost } from './local-host.js'

/** Waits until all CRDs are served. kubectl fails at once while one has no conditions yet. */
export const awaitCrds = (kubectl: (...words: string[]) => Promise<unknown>) =>
  vi.waitFor(() => kubectl('wait', '--for=condition=Established', 'crd', '--all'), 60_000)

/** Starts an API server for the current test file, and returns helpers that run modules against it. */
export function useApiServer(options?: Parameters<typeof startApiServer>[0]) {
  let server: ApiServer
  beforeAll(async () => {
    if (hasKubernetes) server = await startApiServer(options)
  })
  beforeEach(({ skip }) =>
    skip(!hasKubernetes, 'no kube-apiserver: run scripts/setup-kubernetes.sh, which needs micromamba'),
  )
  afterAll(() => server?.stop())
  const run = (module: string, args: object, { apply = true, shell = 'dash', env = {} } = {}) =>
    runModule(
      findModule(module)!,
      module === 'k8s_manifest' ? { kubectl: 'kubectl', ...args } : args,
      {
        host: localHost(shell === 'busybox' ? [shell, 'ash'] : [shell], { ...server.env, ...env }),
        controller: localController(server.home),
      },
      apply,
    )
  return {
    run,
    home: () => server.home,
    env: () => server.env,
    /** Runs a module of the roles, and returns its result. */
    call: async (module: string, args: object = {}, options = {}) =>
      (await run(module, { kubectl: 'kubectl', ...args }, options)).fields,
    async create(...items: object[]) {
      const path = join(server.home, 'objects.json')
      writeFileSync(path, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
      await server.kubectl('create', '--validate=false', '-f', path)
    },
    kubectl: (...words: string[]) => server.kubectl(...words),
    get: async (object: string) =>
      JSON.parse(await server.kubectl('get', ...object.split(' '), '-o', 'json')),
    setStatus: (object: string, status: object) =>
      server.kubectl(
        'patch',
        object,
        '--subresource=status',
        '--type=merge',
        '-p',
        JSON.stringify({ status }),
      ),
    /** Expects a change in the first run and none in the second. */
    async converge(module: string, args: object) {
      const first = await run(module, args)
      expect(first.change).toBeDefined()
      expect((await run(module, args)).change).toBeUndefined()
      return first
    },
  }
}
