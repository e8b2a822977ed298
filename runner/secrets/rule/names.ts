/** The one rule for what is a secret, by the name and the value of a setting. */

const secretWord =
  'token|secret|passw(?:or)?d|passphrase|credential|(?:api|access|private|secret|auth|join|licen[cs]e)-?key'
const endsWithSecret = new RegExp(
  `(?:${secretWord})s?$|(?:^|-)(?:pass|pwd|auth|authorization|dsn|psk|salt|sig|signature)$`,
)
const containsSecret = new RegExp(
  `${secretWord}|(?:^|-)(?:pass|pwd)-|(?<!topology|label|public)-key(?:-data)?$`,
)
/** Whoever knows the URL of a webhook can post to it. */
const namesWebhook =
  /(?:^|-)(?:slack|discord|(?:ms-?)?teams|mattermost|rocket-?chat|(?:web-?)?hooks?|heartbeat|ping)(?:-api)?-ur[il]s?$/
const isWebhook = (words: string, value: string): boolean =>
  namesWebhook.test(words) || (/(?:^|-)web-?hook$/.test(words) && /^https?:/.test(value))
/** The setting tells where a secret is, or how it is used. */
const refersToSecret =
  /(?:^|-)(?:existing|pull|config)-secrets?$|-(?:file|path|dir|name|ref|provider|version|policy|strategy|mode|type|ttl)$/
/** A mapping in which each value is a secret, whatever its key. */
const holdsSecrets = /(?:^|-)(?:secrets|credentials?|passwords|tokens|(?:secret|string)-data)$/

const harmlessVariable = new RegExp(
  `^(?:${[
    '(?:containerd_)?(?:https?|all|no)_proxy',
    '(?:install_)?k3s_\\w+',
    'kubelet_\\w+_args',
    '\\w+_(?:file|dir|log_level)',
    'go(?:gc|maxprocs|memlimit|debug|traceback)',
    'aws_(?:default_)?region',
    'path|home|lang|lc_\\w+|tz|tmpdir|kubeconfig|iptables_mode|etcd_unsupported_arch',
    'cattle_new_signed_cert_expiration_days',
  ].join('|')})$`,
  'i',
)

/** Also matches the placeholders of check mode, such as "(the token of a, once it runs)". */
const isEmptyOrFlag = /^(?:true|false|null|~|\{\}|\[\]|\*\*\*|\(the [^()]+\)|)$/i
const isPathOrQuantity = /^(?:\/[\w./-]*|(?:[\d.]+[hms])+|\d{1,4}|(?:true|false),.*)$/

/** Turns `a.adminPassword` and `ADMIN_PASSWORD` into `admin-password`. */
const normalize = (name: string): string =>
  name
    .replace(/\+$|^.*[./](?=.)/g, '')
    .replace(/(?<=[a-z\d])(?=[A-Z])|_/g, '-')
    .toLowerCase()

/**
 * Whether the whole value of a setting is a secret.
 * @param isVariable whether it is an environment variable. Any of them may hold a secret, so only known ones are shown
 */
export function isSecretSetting(name: string, value: string, isVariable: boolean): boolean {
  if (isEmptyOrFlag.test(value)) return false
  if (isVariable && !harmlessVariable.test(name)) return true
  const words = normalize(name)
  if (refersToSecret.test(words)) return false
  if (isWebhook(words, value)) return true
  return endsWithSecret.test(words) || (containsSecret.test(words) && !isPathOrQuantity.test(value))
}

export const isSecretGroup = (name: string): boolean =>
  holdsSecrets.test(normalize(name)) && !refersToSecret.test(normalize(name))

/** Whether a setting lists environment variables, such as `env`, `extraEnvs` or `k3s_rootless_environment`. */
export const isEnvironment = (name: string): boolean =>
  /(?:^|-)(?:envs?|environment|env-vars)$/.test(normalize(name))

/** Whether a key is written like an environment variable. */
export const looksLikeVariable = (name: string): boolean => /^[A-Z][A-Z\d]*_[A-Z\d_]+$/.test(name)
