import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import type { TestProject } from 'vitest/node'
import { labDown, labUp } from './lab.js'
import { labDir } from './paths.js'
import { buildProgram, program } from './program.js'

declare module 'vitest' {
  /** The values that the global setup provides to workers. `ourLabDir` selects a worker's lab from them. */
  export interface ProvidedContext {
    /** The directories of the running labs, one per vitest worker. */
    labDirs: string[]
    /** The directory of the locks with which workers claim their labs. */
    labClaims: string
    /** The directory of the built program. Undefined in projects without a lab. */
    labBuild: string | undefined
  }
}

/** Starts one lab per worker, shared by its test files. The returned teardown stops them unless TSPLAY_LAB_KEEP=1. */
export const setup = async (project: TestProject): Promise<() => Promise<void>> => {
  // test/run.ts runs after a build, so copy that build instead of repeating it.
  if (process.env.TSPLAY_BUILT === '1')
    cpSync(resolve(import.meta.dirname, '../../dist/runner'), dirname(program), { recursive: true })
  else await buildProgram()
  const first = labDir()
  const dirs = Array.from({ length: project.config.maxWorkers }, (_, index) =>
    index === 0 ? first : `${first}-${index + 1}`,
  )
  // Start the labs sequentially, because the first may have to build the image.
  for (const dir of dirs)
    await labUp({ nodes: 5, servers: 3, busybox: 1 }, (line) => console.error(`lab: ${line}`), dir)
  const claims = mkdtempSync(join(tmpdir(), 'tsplay-claims-'))
  project.provide('labDirs', dirs)
  project.provide('labClaims', claims)
  project.provide('labBuild', dirname(program))
  return async () => {
    rmSync(claims, { recursive: true, force: true })
    if (process.env.TSPLAY_LAB_KEEP !== '1') for (const dir of dirs) await labDown(dir)
  }
}
