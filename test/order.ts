import { BaseSequencer, type TestSpecification } from 'vitest/node'

/** The files that take several minutes, with the longest first. */
const longFiles = [
  'e2e/transcripts',
  'lab/life/life',
  'lab/clusters/joins',
  'lab/guards/guards',
  'lab/clusters/tokens',
  'lab/clusters/repairs',
  'lab/clusters/losses',
  'lab/clusters/interruptions',
  'lab/clusters/daily-uses',
  'lab/clusters/recorded-plans',
  'lab/modules/cases',
  'lab/clusters/random',
]

function rankOf({ moduleId }: TestSpecification): number {
  const index = longFiles.findIndex((name) => moduleId.endsWith(`/test/${name}.test.ts`))
  return index < 0 ? longFiles.length : index
}

/** Starts the long files first. In a fresh clone, vitest goes by size, and one of them would run alone at the end. */
export class LongFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const byProject = Map.groupBy(await super.sort(files), ({ project }) => project)
    return [...byProject.values()].flatMap((own) => own.toSorted((a, b) => rankOf(a) - rankOf(b)))
  }
}
