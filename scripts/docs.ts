import { writeFileSync } from 'node:fs'
import { errorsPage } from './docs/errors.js'
import { modulesPage } from './docs/modules.js'
import { roleIndexPage } from './docs/role-index.js'
import { screenPages } from './docs/screens.js'
import { testedPage } from './docs/tested.js'
import { variablesPage } from './docs/variables.js'

/** The generated documentation pages, by path. A test checks that they are up to date. */
export const pages: Readonly<Record<string, () => string>> = {
  ...screenPages(),
  'docs/errors.md': errorsPage,
  'docs/modules.md': modulesPage,
  'docs/contributing/coverage.md': testedPage,
  'docs/variables.md': variablesPage,
  'roles/README.md': roleIndexPage,
}

if (process.argv[1] === import.meta.filename)
  for (const [path, page] of Object.entries(pages))
    writeFileSync(new URL(`../${path}`, import.meta.url), page())
