import { pure } from 'tsplay'
import { optionText } from 'tsplay/kit'
import { isNameOf, type Kubeconfig } from 'tsplay/roles/lib/access/kubeconfig.js'
import {
  type ClusterObject,
  findObject,
  missingObjects,
  planAccess,
  recordOf,
  validCertificates,
} from 'tsplay/roles/lib/access/user/access.js'
import {
  type Credentials,
  credentialsOf,
  expiryOf,
  isCurrent,
  isShortened,
} from 'tsplay/roles/lib/access/user/credentials.js'
import type { UserRequest } from 'tsplay/roles/lib/access/user/request.js'
import { keyText } from 'tsplay/roles/lib/pki/pem.js'
import { newKey } from 'tsplay/roles/lib/pki/sign.js'

type Objects = readonly ClusterObject[]

/** Returns the binding changes, the resulting access, and any problems that prevent the request. */
export const k3sPersonPlan = (request: UserRequest, objects: Objects) => ({
  ...planAccess(request, objects, Date.now()),
  problems: missingObjects(request, objects),
})

/** Reuses the kubeconfig's credentials if they are current. Otherwise generates a key. */
export function k3sPersonKey(request: UserRequest, objects: Objects, present: Kubeconfig, name: string) {
  const ca =
    findObject(objects, 'ConfigMap', 'extension-apiserver-authentication')?.data?.['client-ca-file'] ?? ''
  const entry = present.users
    ?.filter((user) => isNameOf(user.name, name))
    .map(({ user }) => user as Credentials | undefined)
    .find((each) => isCurrent(each, request, ca, Date.now()))
  return entry ? { credentials: entry, key: null } : { credentials: null, key: keyText(newKey()) }
}

export const k3sPersonCredentials = pure(credentialsOf)

/** Builds the ConfigMap that records the user's valid certificates, including this one. */
export function k3sPersonRecord(request: UserRequest, objects: Objects, certificate: string) {
  const current = { groups: request.groups, expires: expiryOf(certificate) }
  const others = validCertificates(request, objects, Date.now()).filter(
    (issued) => JSON.stringify(issued) !== JSON.stringify(current),
  )
  return recordOf(
    request,
    [...others, current].sort((a, b) => a.expires.localeCompare(b.expires)),
  )
}

/** Returns the summary lines about the user's certificate and access. */
export const k3sPersonReport = pure(
  (request: UserRequest, access: readonly string[], certificate: string | null) => [
    ...(certificate === null
      ? []
      : [`the certificate of ${request.user} expires at ${expiryOf(certificate)}`]),
    ...(certificate !== null && isShortened(certificate, request)
      ? [
          'warning: that is earlier than requested, because cluster-signing-duration of the controller manager or the CA ends before',
        ]
      : []),
    ...(access.length > 0
      ? access.map((line) => `access: ${line}`)
      : [
          `no binding names ${request.user}: add ${optionText('role', 'ROLE')} ${optionText('namespace', 'NAMESPACE')}`,
        ]),
  ],
)
