/** Checks what the shipped roles and playbooks hand to each other: see docs/contributing/architecture.md. */
import { compile, explained } from './roles/compile.js'
import { layerProblems } from './roles/layers.js'
import { nameProblems, namesOf } from './roles/names.js'
import { programOf } from './roles/program.js'
import { readerProblems } from './roles/readers.js'
import { readSources } from './roles/sources.js'

const sources = readSources()
const names = namesOf(sources)
const problems = [
  ...layerProblems(sources),
  ...nameProblems(sources),
  ...readerProblems(sources),
  ...compile(programOf(sources), 'roles').map((problem) => explained(problem, names)),
]
for (const line of new Set(problems.map(({ at, message }) => `${at}: ${message}`))) console.error(line)
if (problems.length > 0) process.exitCode = 1
