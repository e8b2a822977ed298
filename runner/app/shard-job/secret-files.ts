import { basename } from 'node:path'
import { sopsFormat } from '../../secrets/sops.js'
import { isVaulted } from '../../secrets/vault/envelope.js'
import type { ProjectFile } from './bundle.js'

const secretName =
  /^\.(?:env|netrc|npmrc|pgpass|htpasswd|my\.cnf)\b|^id_(?!.*\.pub$)|secret|passw|credential|token|kubeconfig|\.(?:env|key|p12|pfx|jks|kdbx|ppk|keytab|tfstate|tfvars)\b/i

/** Matches the content of a private key, a kubeconfig or a Terraform state file. */
const secretText = /PRIVATE KEY(?: BLOCK)?-----|AGE-SECRET-KEY-|client-key-data:|"lineage":/

/** Matches a secret-looking key that is assigned a literal value, not a template or variable. */
const assignment =
  /(?:passw(?:or)?d|secret|token|(?:api|access|secret)_?key)["']?[ \t]*[:=][ \t]*["']?[^\s"'{<$]{6}/i

/** Templates, tasks and code. They often mention secrets by name, but get the values from variables. */
const codePathPattern = /\.(?:j2|ejs|ts|js|mjs|py)$|\/(?:tasks|handlers|templates)\/[^/]+$/

export function looksSecret({ path, content }: ProjectFile): boolean {
  if (content === undefined) return false
  const text = content.toString('latin1')
  if (secretText.test(text) || isVaulted(text) || sopsFormat({ path, text })) return true
  return !codePathPattern.test(path) && (secretName.test(basename(path)) || assignment.test(text))
}
