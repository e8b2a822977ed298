import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { stringify } from 'yaml'
import { kubernetesTools } from '../../support/api-server.js'
import { charts } from './charts.js'
import { manifests, patiently } from './manifests.js'
import { hook, map, object } from './samples.js'
import { documents, type Site } from './site.js'
import { loadObjects, ofDistribution } from './stored.js'
import { vaulted, vaultPassword, vaultValue } from './vault.js'

/** Gives the site a vault password and a key of age. Returns a function that encrypts with the real sops. */
export function useKeys(site: Site): (name: string, text: string, ...options: string[]) => string {
  const key = execFileSync('age-keygen', { encoding: 'utf8', stdio: 'pipe' })
  site.env = {
    PATH: `${join(kubernetesTools, 'sops/bin')}:${process.env.PATH}`,
    SOPS_AGE_KEY_FILE: site.write('age.key', key),
    ANSIBLE_VAULT_PASSWORD_FILE: site.write('vault-password', vaultPassword),
    TSPLAY_JOURNAL: join(site.place.dir, 'state'),
  }
  return (name, text, ...options) => {
    const words = [
      '--encrypt',
      '--in-place',
      '--age',
      /age1\w+/.exec(key)![0],
      ...options,
      site.write(name, text),
    ]
    execFileSync('sops', words, { env: site.env })
    return name
  }
}

const secret = (name: string, password: string) => object('v1', 'Secret', name, { stringData: { password } })

const onlyData = ['--encrypted-regex', '^(data|stringData)$']

/** A local chart with a Secret for its value `word`. That key does not tell that it is a secret. */
function lockedChart(site: Site, name: string, values_files: string[], ...objects: object[]) {
  site.write(`${name}/Chart.yaml`, `{ apiVersion: v2, name: ${name}, version: 1.0.0 }`)
  site.write(
    `${name}/templates/all.yaml`,
    documents(secret(name, 'WORD'), hook(name), ...objects)
      .replace('"WORD"', '{{ toJson .Values.word }}')
      .replace('RANDOM', '{{ randAlpha 8 | lower }}'),
  )
  return charts({ name, chart: `./${name}`, values_files })
}

const passwordOf = async (site: Site, name: string): Promise<string> =>
  atob((await site.get(`secret/${name}`)).data.password)

/** Each secret of these cases begins with PLANTED. The log has the inventories and all output, and `state` the journals. */
export async function expectNoPlainText(site: Site, ...more: string[]): Promise<void> {
  const { dir, isK3s } = site.place
  const journals = readdirSync(join(dir, 'state'), { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.includes('.json'),
  )
  expect(journals).not.toEqual([])
  const texts = ['playbooks.log', ...more, ...journals.map((name) => `state/${name}`)].map((name) =>
    readFileSync(join(dir, name), 'utf8'),
  )
  texts.push(await site.kubectl(`get cm${isK3s ? ',helmcharts,jobs' : ''} -n kube-system -o json`))
  expect(
    texts
      .join('\n')
      .split('\n')
      .filter((line) => /PLANTED|UExBTlRF/.test(line) && !line.startsWith('{"k3s_cluster":')),
  ).toEqual([])
}

/** cluster.yaml builds a cluster, whose pod reads one password from a vault values file and one from a sops Secret. */
export async function createWithSecrets(site: Site, vars: object, image: string): Promise<void> {
  const sops = useKeys(site)
  const container = {
    name: 'main',
    image,
    command: ['sh', '-c', 'echo "$shop_password $mail_password"'],
    envFrom: ['shop', 'mail'].map((name) => ({ prefix: `${name}_`, secretRef: { name } })),
  }
  const pod = object('v1', 'Pod', 'reader', { spec: { restartPolicy: 'Never', containers: [container] } })
  site.write('shop.yaml', `word: ${vaultValue('PLANTED-vault')}`)
  site.request({
    ...vars,
    ...lockedChart(site, 'shop', ['shop.yaml'], pod),
    ...manifests(sops('mail.sops.yaml', stringify(secret('mail', 'PLANTED-sops')), ...onlyData)),
  })
  await site.run(0, ['cluster.yaml', '--diff'])
  await expect.poll(() => site.kubectl('logs reader'), patiently).toContain('PLANTED-vault PLANTED-sops')
  expect(await site.run(0, ['cluster.yaml'])).toMatch(/no changes/i)
  expect(await site.helmRuns('shop')).toBe(1)
  await expectNoPlainText(site)
}

async function encryptedFiles(site: Site): Promise<void> {
  const sops = useKeys(site)
  const vars = (round: number) => ({
    ...manifests(
      sops(
        'flux.sops.yaml',
        [secret('of-sops', `PLANTED-a${round}`), map('of-sops', `PLANTED-b${round}`)]
          .map((each) => stringify(each))
          .join('---\n'),
        ...onlyData,
      ),
      sops('whole.sops.json', JSON.stringify(secret('of-json', `PLANTED-c${round}`))),
      site.write('whole.yaml', vaulted(documents(map('of-vault', `PLANTED-d${round}`)))),
    ),
    ...lockedChart(site, 'locked', [
      site.write('base.yaml', vaulted('word: PLANTED-base')),
      sops('values.sops.yaml', `word: PLANTED-e${round}`),
      site.write('plain.yaml', `replicas: ${round}`),
    ]),
  })
  expect(await site.apply(vars(1), '--diff', '-vvv')).toMatch(
    /Secret default\/of-sops.*Secret default\/of-json.*ConfigMap default\/of-vault/,
  )
  site.request(vars(2))
  expect(await site.run(0, ['plan', '--diff', '--out', 'saved.json'])).toMatch(
    /upgrade chart default\/locked.*values\.word/,
  )
  await site.run(0, ['apply', '--plan', 'saved.json'])
  const passwords = await Promise.all(['of-sops', 'of-json', 'locked'].map((name) => passwordOf(site, name)))
  expect([...passwords, (await site.get('cm/of-vault')).data.value]).toEqual([
    'PLANTED-a2',
    'PLANTED-c2',
    'PLANTED-e2',
    'PLANTED-d2',
  ])
  site.request(vars(2))
  await site.expectEmptyPlan()
  expect(await site.helmRuns('locked')).toBe(2)
  const rejected = documents(map('rejected', '1', { labels: { a: 'WORD' } })).replace(
    '"WORD"',
    vaultValue('PLANTED !'),
  )
  expect(await site.fails(manifests(site.write('rejected.yaml', rejected)))).toContain('Invalid value: "***"')
  await site.apply(manifests(map('of-vault')), '--diff')
  expect(await site.uids('secret/tsplay-values-locked -n kube-system')).toEqual([])
  await expectNoPlainText(site, 'saved.json')
}

/** 0.7.0 has deployed a `!vault` value as its ciphertext. */
export async function migrateCiphertext(site: Site): Promise<void> {
  useKeys(site)
  const manifest = documents(secret('tagged', 'WORD')).replace('"WORD"', vaultValue('PLANTED-f'))
  const vars = {
    ...lockedChart(site, 'earlier-vault', [
      site.write('tagged-values.yaml', `word: ${vaultValue('PLANTED-g')}`),
    ]),
    ...manifests(site.write('tagged.yaml', manifest)),
  }
  const passwords = () => Promise.all(['tagged', 'earlier-vault'].map((name) => passwordOf(site, name)))
  await loadObjects(site, ofDistribution(site, 'ciphertext'))
  site.request(vars)
  expect(await passwords()).toEqual(Array(2).fill(expect.stringContaining('$ANSIBLE_VAULT')))
  expect(await site.run(0, ['apply', '--yes'])).toMatch(/data\.password.*values\.word.*has the ciphertext/)
  expect([await passwords(), await site.helmRuns('earlier-vault')]).toEqual([['PLANTED-f', 'PLANTED-g'], 2])
  await expectNoPlainText(site)
}

/** A variable is in the values as a part of a text. */
async function encryptedVariable(site: Site): Promise<void> {
  useKeys(site)
  site.write('group_vars/all.yaml', `shop_password: ${vaultValue('PLANTED-h')}`)
  lockedChart(site, 'inline', [])
  await site.apply(
    charts({ name: 'inline', chart: './inline', values: { word: 'db:<%= shop_password %>' } }),
    '--diff',
  )
  expect(await passwordOf(site, 'inline')).toBe('db:PLANTED-h')
  await site.expectEmptyPlan()
  await expectNoPlainText(site)
  rmSync(join(site.place.dir, 'group_vars'), { recursive: true })
}

export const encryptedCases = { encryptedFiles, encryptedVariable }
