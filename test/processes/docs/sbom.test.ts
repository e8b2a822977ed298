import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { expect, it } from 'vitest'
import { temporaryFolder } from '../../support/playbook.js'

const root = resolve(import.meta.dirname, '../../..')
const readJson = (path: string) => JSON.parse(readFileSync(join(root, path), 'utf8'))

it('the SBOM lists exactly the production dependencies', () => {
  const path = join(temporaryFolder(), 'sbom.json')
  execFileSync(process.execPath, ['--import', 'tsx', 'scripts/sbom.ts', path], { cwd: root })
  const { metadata, components, dependencies } = JSON.parse(readFileSync(path, 'utf8'))
  const installed = Object.entries<{ dev?: boolean; version: string }>(readJson('package-lock.json').packages)
    .filter(([place, { dev }]) => place !== '' && !dev)
    .map(([place, { version }]) => `${place.split('node_modules/').at(-1)}@${version}`)
  expect(components.map((one: { 'bom-ref': string }) => one['bom-ref']).sort()).toEqual(installed.sort())
  expect(metadata.component.name).toBe('tsplay')
  const direct = Object.entries(readJson('package.json').dependencies).map((entry) => entry.join('@'))
  expect(dependencies[0].dependsOn).toEqual(direct)
})

it('the release package includes the SBOM', () => {
  const { scripts, files } = readJson('package.json')
  expect(scripts.prepack).toContain('scripts/sbom.ts')
  expect(files).toContain('dist/sbom.cdx.json')
})
