import { defineFacts } from 'tsplay'
import { readInstallation } from 'tsplay/roles/lib/ownership/k3s/read.js'
import { installationScript, installationSection } from 'tsplay/roles/lib/ownership/k3s/script.js'

/** `facts.k3s`: the installed release, its service and its effective settings. Only root can read all of it. */
export const k3s = defineFacts({
  script: `say ${installationSection}\n${installationScript}`,
  parse: ({ all }) => readInstallation(all(installationSection)),
})
