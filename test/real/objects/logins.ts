import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { expect } from 'vitest'
import { kubernetesTools } from '../../support/api-server.js'
import { charts } from './charts.js'
import { expectNoPlainText, useKeys } from './encrypted.js'
import { helm } from './gitops.js'
import { patiently } from './manifests.js'
import { login } from './repository.js'
import { map } from './samples.js'
import type { Site } from './site.js'

/** The login, with bcrypt. */
const htpasswd = 'ann:$2b$04$oHcwsazS2EHjRni2aT9y1ejR1iNZg3M4J5Kqx1juJF/18WhIwVfN6'

/** Runs an action with a private docker-registry that has the chart `echo`. */
async function withRegistry(site: Site, action: (url: string) => Promise<void>): Promise<void> {
  const { dir, repo } = site.place
  const config = {
    version: '0.1',
    storage: { inmemory: {} },
    http: { addr: `${new URL(repo).hostname}:0` },
    auth: { htpasswd: { realm: 'lab', path: site.write('htpasswd', htpasswd) } },
  }
  const registry = spawn(
    `${kubernetesTools}/registry/usr/bin/docker-registry`,
    ['serve', site.write('registry.json', JSON.stringify(config))],
    {
      stdio: ['ignore', 'ignore', 'pipe'],
    },
  )
  let log = ''
  registry.stderr.on('data', (chunk) => {
    log += chunk
  })
  try {
    await expect.poll(() => log, patiently).toContain('listening on')
    const url = `oci://${/listening on ([\d.:]+)/.exec(log)![1]}/charts`
    await helm(
      site,
      'push',
      join(dir, 'repository/echo-1.0.0.tgz'),
      url,
      '--plain-http',
      '--username',
      login.username,
      '--password',
      login.password,
    )
    await action(url)
  } finally {
    registry.kill()
  }
}

const privateCharts = (site: Site): Promise<void> =>
  withRegistry(site, async (registry) => {
    useKeys(site)
    const vars = (password: string) =>
      charts(
        site.chart('of-repo', [map('of-repo')], {
          ...login,
          password,
          repo: `${site.place.repo}/private`,
          version: '1.0.x',
        }),
        site.chart('of-registry', [map('of-registry')], {
          ...login,
          password,
          repo: registry,
          spec: { plainHTTP: true },
        }),
      )
    expect(await site.fails(vars('PLANTED-wrong'))).toMatch(
      /of-repo has failed.*401.*of-registry has failed.*401.*a password that/,
    )
    await site.apply(vars(login.password), '--diff', '-vvv')
    expect(await site.uids('cm/of-repo cm/of-registry')).toHaveLength(2)
    await site.expectEmptyPlan()
    await site.apply({})
    expect(
      await site.uids('secret/tsplay-login-of-repo secret/tsplay-login-of-registry -n kube-system'),
    ).toEqual([])
    await expectNoPlainText(site)
  })

export const loginCases = { privateCharts }
