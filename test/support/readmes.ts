import { readFileSync } from 'node:fs'
import { shippedRoles } from '../../scripts/docs/roles.js'

/** The code blocks in the READMEs of the shipped roles. */
export const roleExamples = shippedRoles().flatMap((role) => {
  const readme = readFileSync(new URL(`../../roles/${role}/README.md`, import.meta.url), 'utf8')
  return [...readme.matchAll(/^```(\w*)\n([\s\S]*?)^```$/gm)].map(([, language, text = '']) => {
    const yamlKind = /^(#.*\n)*- /.test(text) ? 'playbook' : 'inventory'
    return { role, text, kind: language === 'yaml' ? yamlKind : 'text' }
  })
})
