import { hash } from 'node:crypto'
import { optionText } from 'tsplay/kit'

/** A validated request to grant or revoke a user's access with kubeconfig.yaml. */
export interface UserRequest {
  readonly user: string
  readonly groups: readonly string[]
  readonly seconds: number
  readonly role: string | null
  readonly namespace: string | null
  readonly revoke: boolean
  /** The name of this user's objects. It is a hash, because user names may contain characters that object names cannot. */
  readonly id: string
}

/** The playbook options. An option that is not given is null. */
export interface UserOptions {
  readonly user: string | null
  readonly user_groups: readonly string[] | null
  readonly lifetime: string | null
  readonly role: string | null
  readonly namespace: string | null
  readonly all_namespaces: boolean | null
  readonly revoke: boolean | null
}

const units = { m: 60, h: 3600, d: 86_400 }
/** The limits of expirationSeconds in the certificates API. */
const [shortest, longest] = [600, 2 ** 31 - 1]

function secondsOf(lifetime: string): number {
  const [, count, unit] = /^(\d+)([mhd])$/.exec(lifetime) ?? []
  return Number(count) * units[unit as keyof typeof units]
}

function nameProblem(kind: string, name: string): string | false {
  if (!/^[\p{L}\p{N}][\p{L}\p{N}_.:@+-]{0,63}$/u.test(name))
    return `'${name}' is not valid for a ${kind}: use up to 64 letters, digits and _ . : @ + -`
  return (
    /^(system|kubeadm|k3s):/.test(name) &&
    `the ${kind} ${name} belongs to the cluster, so its access could not be withdrawn: use ${optionText('role', 'cluster-admin')} for an administrator`
  )
}

/** Validates the options, and returns the error messages. */
export function optionProblems(options: UserOptions): string[] {
  const { user, lifetime, role, namespace } = options
  const given = (...names: (keyof UserOptions)[]) => names.filter((name) => options[name] !== null)
  const typed = (name: keyof UserOptions): string => optionText(name, String(options[name]))
  if (user === null)
    return given('user_groups', 'lifetime', 'role', 'namespace', 'all_namespaces', 'revoke').map(
      (name) => `${typed(name)} needs ${optionText('user', 'NAME')}`,
    )
  const seconds = secondsOf(lifetime ?? '1d')
  return [
    nameProblem('user', user),
    ...(options.user_groups ?? []).map((group) => nameProblem('group', group)),
    !(seconds >= shortest && seconds <= longest) &&
      `lifetime ${lifetime} is not valid: use 10m or more, such as 8h or 90d`,
    role !== null &&
      !/^\w[^\s/%]*$/.test(role) &&
      `role '${role}' is not the name of a ClusterRole, such as view, edit or admin`,
    namespace !== null &&
      !/^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/.test(namespace) &&
      `'${namespace}' is not the name of a namespace`,
    options.all_namespaces === true &&
      namespace !== null &&
      `${typed('all_namespaces')} cannot be used with ${typed('namespace')}`,
    !options.all_namespaces &&
      !options.revoke &&
      role !== null &&
      namespace === null &&
      `${typed('role')} needs ${optionText('namespace', 'NAME')}, or ${optionText('all_namespaces')}, which includes the Secrets of kube-system`,
    ...(options.revoke ? given('user_groups', 'lifetime', 'role') : []).map(
      (name) => `${typed('revoke')} cannot be used with ${typed(name)}`,
    ),
  ].filter((problem) => problem !== false)
}

/** Builds the request. Returns null without a user; the playbook then writes the administrator's kubeconfig. */
export function userRequest({
  user,
  user_groups: groups,
  lifetime,
  role,
  namespace,
  revoke,
}: UserOptions): UserRequest | null {
  if (user === null) return null
  return {
    ...{ user, role, namespace, revoke: revoke ?? false },
    groups: [...new Set(groups)].sort(),
    seconds: secondsOf(lifetime ?? '30d'),
    id: `tsplay-user-${hash('sha256', user).slice(0, 16)}`,
  }
}
