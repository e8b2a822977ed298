import { isDeepStrictEqual } from 'node:util'
import { fromYaml, sha256 } from 'tsplay/kit'
import { kubeconfigProblem } from '../access/file.js'
import { identityOf, isAdministrator, type Kubeconfig } from '../access/kubeconfig.js'
import { type Identity, isSameCluster } from '../cluster/identity.js'

/** The copy's name if the user has a kubeconfig of their own. */
export const spareName = 'tsplay-k3s.yaml'
/** The file with the digest of the last copy. */
export const recordName = '.tsplay'
export const bashrcLine = 'export KUBECONFIG=~/.kube/config # Added by tsplay'

/** The state of the login user's home. */
export interface Home {
  /** The files in ~/.kube by name, oldest first. Links and unreadable files have no text. */
  readonly files: ReadonlyMap<string, { readonly text: string | undefined; readonly isPrivate: boolean }>
  /** The lines of ~/.bashrc that set KUBECONFIG. */
  readonly bashrc: readonly string[]
}

export interface Server {
  /** The text of the server's kubeconfig. */
  readonly admin: string
  /** The cluster at the start of the run, with its former CAs. */
  readonly cluster: Identity | null
}

/** The changes in the home. Names are those of files in ~/.kube. */
export interface HomeChanges {
  readonly write?: string
  readonly remove: readonly string[]
  /** The user's file to put back as `config`. */
  readonly restore?: string
  readonly bashrc?: 'add' | 'remove'
}

/** Returns the content of a kubeconfig without the values that k3s changes. */
const shapeOf = (config: Kubeconfig): unknown =>
  JSON.parse(
    JSON.stringify(config, (key, value) => {
      if (key === 'preferences') return undefined
      if (key.endsWith('-data')) return ''
      return key === 'server' ? String(value).replace(/:\d+$/, '') : value
    }),
  )

/** Whether a file is a copy that tsplay recorded, or this cluster's kubeconfig with nothing of the user in it. */
function isOurs(name: string, { files }: Home, { admin, cluster }: Server): boolean {
  const text = files.get(name)?.text
  if (text === undefined) return false
  if (text === admin || files.get(recordName)?.text?.trim() === sha256(text)) return true
  if (/(^|\s)#/.test(text) || kubeconfigProblem(text) !== null || kubeconfigProblem(admin) !== null)
    return false
  const [found, current] = [text, admin].map((each) => fromYaml(each) ?? {}) as [Kubeconfig, Kubeconfig]
  const identity = identityOf(found)
  return (
    isDeepStrictEqual(shapeOf(found), shapeOf(current)) &&
    isAdministrator({ ...(found.users?.[0]?.user as object) }) &&
    [identityOf(current), cluster].some((each) => each && identity && isSameCluster(each, identity))
  )
}

/** Plans the copy of the server's kubeconfig. Returns a text if the user's files leave no place for it. */
export function planCopy(home: Home, server: Server): HomeChanges | string {
  const name = ['config', spareName].find((each) => !home.files.has(each) || isOurs(each, home, server))
  if (name === undefined) return `~/.kube/config and ~/.kube/${spareName} are the user's files`
  const file = home.files.get(name)
  return {
    ...(!(file?.text === server.admin && file.isPrivate) && { write: name }),
    remove: name === 'config' && isOurs(spareName, home, server) ? [spareName] : [],
    ...(name === 'config' && home.bashrc.length === 0 && { bashrc: 'add' }),
  }
}

/** Plans the removal of the copies. Earlier releases of tsplay moved the user's file to `config.PID.TIME~`. */
export function planRemoval(home: Home, server: Server): HomeChanges {
  const names = [...home.files.keys()]
  const ours = names.filter((name) => name === recordName || isOurs(name, home, server))
  const restore = names.findLast((name) => /^config\.\d+\.[\d-]+@[\d:]+~$/.test(name) && !ours.includes(name))
  return {
    remove: ours,
    ...(ours.includes('config') && restore !== undefined && { restore }),
    ...(home.bashrc.includes(bashrcLine) && { bashrc: 'remove' }),
  }
}
