import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'

/**
 * Writes the software bill of materials for a release: the runtime dependencies according to package-lock.json.
 * `npm sbom --omit dev` also drops runtime packages that a development tool depends on, so this filters the full list instead.
 */
interface Bom {
  metadata: { component: { name: string } }
  components: { 'bom-ref': string; properties?: { name: string }[] }[]
  dependencies: { ref: string; dependsOn: string[] }[]
}

const root = new URL('..', import.meta.url)
const args = ['sbom', '--package-lock-only', '--sbom-format', 'cyclonedx', '--sbom-type', 'application']
const bom = JSON.parse(execFileSync('npm', args, { cwd: root, encoding: 'utf8' })) as Bom

// npm uses the directory name, so replace it with the package name.
const { name } = JSON.parse(readFileSync(new URL('package.json', root), 'utf8')) as { name: string }
bom.metadata.component.name = name
const isForDevelopment = (property: { name: string }) => property.name === 'cdx:npm:package:development'
const dropped = new Set(
  bom.components
    .filter(({ properties = [] }) => properties.some(isForDevelopment))
    .map((one) => one['bom-ref']),
)
bom.components = bom.components.filter((one) => !dropped.has(one['bom-ref']))
bom.dependencies = bom.dependencies
  .filter(({ ref }) => !dropped.has(ref))
  .map(({ ref, dependsOn }) => ({ ref, dependsOn: dependsOn.filter((other) => !dropped.has(other)) }))

const path = process.argv[2] ?? 'dist/sbom.cdx.json'
mkdirSync(dirname(path), { recursive: true })
writeFileSync(path, `${JSON.stringify(bom, undefined, 2)}\n`)
