import { writeFileSync } from 'node:fs'
import { commandsPage } from './docs/commands.js'
import { errorsPage } from './docs/errors.js'
import { exitCodesPage } from './docs/exit-codes.js'
import { expressionsPage } from './docs/expressions.js'
import { keywordsPage } from './docs/keywords.js'
import { modulePages } from './docs/modules.js'
import { roleIndexPage } from './docs/role-index.js'
import { rolePages } from './docs/roles.js'
import { screenPages } from './docs/screens.js'
import { testedPage } from './docs/tested.js'
import { variablesPage } from './docs/variables.js'

/** The generated documentation pages and role README tables, by path. A test checks that they are up to date. */
export const pages: Readonly<Record<string, () => string>> = {
  ...screenPages(),
  'docs/cluster-commands.md': commandsPage,
  'docs/errors.md': errorsPage,
  'docs/exit-codes.md': exitCodesPage,
  'docs/expressions.md': expressionsPage,
  'docs/keywords.md': keywordsPage,
  'docs/tested.md': testedPage,
  'docs/variables.md': variablesPage,
  'roles/README.md': roleIndexPage,
  ...modulePages(),
  ...rolePages(),
}

if (process.argv[1] === import.meta.filename)
  for (const [path, page] of Object.entries(pages))
    writeFileSync(new URL(`../${path}`, import.meta.url), page())
