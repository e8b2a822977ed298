import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/**
 * `npx tsx test/properties.ts [TIMES] [SEED]` runs the property tests with TIMES as many generated values (default: 50) and the
 * given seed (default: random). A failure prints its seed; add the failing value as a regular test.
 */
const [times = '50', seed = String(Date.now() % 2 ** 31)] = process.argv.slice(2)
const files = ['unit', 'processes', 'integration']
  .map((tier) => join(import.meta.dirname, tier))
  .flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
  )
  .filter((path) => path.endsWith('.test.ts'))
  .filter((path) => readFileSync(path, 'utf8').includes("from 'fast-check'"))
console.log(`${files.length} files, ${times} times as many values as usual, seed ${seed}`)
const env = { ...process.env, TSPLAY_PROPERTY_TIMES: times, TSPLAY_PROPERTY_SEED: seed }
const args = ['vitest', 'run', '--testTimeout=0', ...files]
process.exitCode = spawnSync('npx', args, { stdio: 'inherit', env }).status ?? 1
