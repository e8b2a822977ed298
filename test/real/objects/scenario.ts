import { createHash } from 'node:crypto'
import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import { parseK3s } from '../../lab/k3s-releases.js'
import { kubeadmFolder, kubeadmReleases } from '../../lab/kubeadm/releases.js'
import { type Lab, stateOf } from '../../lab/lab.js'
import { isolateNetwork } from '../../lab/network.js'
import { runOrThrow } from '../../lab/run.js'
import { kubernetesTools } from '../../support/api-server.js'
import { labVariables, readCluster } from '../driver/inventory.js'
import { options } from '../driver/options.js'
import { testedBuild } from '../driver/program.js'
import type { Scenario } from '../driver/scenario.js'
import { removeNameServers } from '../k3s/services.js'
import { checkCases } from './chart-checks.js'
import { chartCases, charts } from './charts.js'
import { encryptedCases, migrateCiphertext } from './encrypted.js'
import { bootstrapAgain, handOverCases } from './hand-over.js'
import { interruptedCharts } from './interruptions.js'
import { k3sCases } from './k3s.js'
import { loginCases } from './logins.js'
import { manifestCases, patiently } from './manifests.js'
import { migrateChart, migrateObjects } from './migration.js'
import { operatorCases } from './operators.js'
import { randomEdits } from './random.js'
import { startRepository } from './repository.js'
import { claim, map } from './samples.js'
import { podLimit, savedPlan } from './saved-plan.js'
import { migrateJobs, secondPlanCases } from './second-plan.js'
import { Site } from './site.js'
import { waitCases } from './waits.js'

async function migrateWithoutRestart(site: Site): Promise<void> {
  const before = await site.startTimes()
  await migrateJobs(site)
  expect(await site.startTimes()).toEqual(before)
}

/** The archive has the Helm of the tests, so its checksum is not the published one. */
async function installHelm(site: Site): Promise<void> {
  const [cwd, folder] = [
    join(site.place.dir, 'repository'),
    `linux-${process.arch === 'x64' ? 'amd64' : process.arch}`,
  ]
  const archive = `helm-v4.2.0-${folder}.tar.gz`
  mkdirSync(join(cwd, folder), { recursive: true })
  copyFileSync(join(kubernetesTools, 'helm4/bin/helm'), join(cwd, folder, 'helm'))
  await runOrThrow('tar', ['-I', 'gzip -1', '-cf', archive, folder], { cwd })
  const vars = {
    ...charts(site.chart('helm', [map('helm')])),
    airgap_dir: null,
    kubeadm_helm_mirror: site.place.repo,
  }
  site.request({ ...vars, airgap_dir: cwd })
  expect(await site.run(2, ['addons.yaml'])).toContain('the archive of Helm has the SHA-256 checksum')
  await site.apply({
    ...vars,
    kubeadm_helm_sha256: createHash('sha256')
      .update(readFileSync(join(cwd, archive)))
      .digest('hex'),
  })
  expect(await site.uids('cm/helm')).toHaveLength(1)
}

async function nodesDespiteFailure(site: Site): Promise<void> {
  const sized = (size: string) => charts(site.chart('failing', [claim('failing', size)]))
  await site.apply(sized('1Mi'))
  await site.fails(sized('2Mi'))
  expect(await site.fails({ ...sized('2Mi'), ...podLimit(site, 99) })).toContain('failing has failed')
  await expect.poll(async () => (await site.get('node/server-1')).status.capacity.pods, patiently).toBe('99')
  await site.discard({})
}

async function nextVersion({ place }: Site): Promise<object> {
  if (place.isK3s) return { k3s_version: parseK3s(options.k3s).versions[1] }
  const [, release] = kubeadmReleases
  return { kubeadm_version: release, airgap_dir: await kubeadmFolder(release, console.error) }
}

async function kubectlIn(lab: Lab, isK3s: boolean, words: string, stdin = ''): Promise<string> {
  const program = isK3s ? 'k3s kubectl' : 'kubectl --kubeconfig /etc/kubernetes/admin.conf'
  const { code, text } = await k3sHosts(lab).sh('server-1', `${program} ${words} <<'END'\n${stdin}\nEND`)
  if (code !== 0) throw new Error(`kubectl ${words}: ${text}`)
  return text
}

/** Edits of manifests and charts on one server. */
export function objectsScenario(isK3s: boolean): Scenario<Site> {
  let close: (() => void) | undefined
  return {
    lab: { nodes: 1, servers: 1, kubeadm: !isK3s, k3s: isK3s ? options.k3s : '' },
    async prepare(lab) {
      rmSync(join(lab.dir, 'objects'), { recursive: true, force: true })
      if (!isK3s) return
      await isolateNetwork(lab.dir, stateOf(lab.dir))
      removeNameServers(lab, ['server-1'])
    },
    async open(lab) {
      const [dir, group] = [join(lab.dir, 'objects'), readCluster(lab.inventoryPath)]
      const repository = await startRepository(join(dir, 'repository'), `${stateOf(lab.dir).subnet}.1`, 8879)
      close = repository.close
      return new Site({
        ...{ dir, isK3s, repo: repository.url, command: ['apply', '--yes'] },
        program: testedBuild.program,
        group: { ...group, vars: { ...group.vars, ...(isK3s && labVariables(lab)) } },
        async kubeconfig() {
          const config = await kubectlIn(lab, isK3s, 'config view --raw')
          const address = await kubectlIn(
            lab,
            isK3s,
            "get node server-1 -o 'jsonpath={.status.addresses[0].address}'",
          )
          writeFileSync(join(dir, 'kubeconfig'), config.replace('127.0.0.1', address.trim()), { mode: 0o600 })
          return join(dir, 'kubeconfig')
        },
        kubectl: (words, stdin) => kubectlIn(lab, isK3s, words, stdin),
      })
    },
    close: () => close?.(),
    steps: {
      create: async (site) => void (await site.apply({})),
      migrateObjects,
      ...(!isK3s && { installHelm }),
      migrateChart,
      migrateJobs: migrateWithoutRestart,
      ...chartCases,
      ...checkCases,
      ...operatorCases,
      ...secondPlanCases,
      ...waitCases,
      ...encryptedCases,
      ...handOverCases,
      ...loginCases,
      migrateCiphertext,
      interruptedCharts,
      ...(isK3s && k3sCases),
      nodesDespiteFailure,
      savedPlan,
      ...manifestCases,
      random: (site) =>
        randomEdits(
          site,
          Number(process.env.TSPLAY_RANDOM_STEPS ?? 150),
          Number(process.env.TSPLAY_RANDOM_SEED ?? 1),
        ),
      bootstrapAgain: async (site) => bootstrapAgain(site, await nextVersion(site)),
    },
    afterStep: async (site) => void (await site.forgetAll()),
  }
}
