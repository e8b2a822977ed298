import { pure } from 'tsplay'
import type { Settings } from 'tsplay/roles/lib/cluster/types.js'
import { settingsAfter } from 'tsplay/roles/lib/k3s/installation-changes.js'
import { readFlags } from 'tsplay/roles/lib/ownership/k3s/flags.js'
import type { Installation } from 'tsplay/roles/lib/ownership/k3s/read.js'
import { registrationFile } from 'tsplay/roles/lib/ownership/k3s/script.js'
import { isMasked, maskSecrets } from 'tsplay/roles/lib/ownership/k3s/secrets.js'
import { readEnvironment } from 'tsplay/roles/lib/ownership/k3s/service.js'
import { type Effective, listOf, mergeSources } from 'tsplay/roles/lib/ownership/k3s/settings.js'

/** Returns the service environment: the variables that the k3s installer would keep, then extra_service_envs. Later lines win. */
export const k3sEnvironmentLines = pure(
  (input: {
    extra_install_envs: Readonly<Record<string, unknown>>
    extra_service_envs: readonly string[]
  }) => [
    ...Object.entries(input.extra_install_envs)
      .filter(([name]) => /^(K3S|CONTAINERD|KINE)_/.test(name) || /^(https?|no)_proxy$/i.test(name))
      .map(([name, value]) => `${name}=${value}`),
    ...input.extra_service_envs,
  ],
)

const generatedConfig = (config: Settings, args: string, lines: readonly string[]) => ({
  config,
  flags: readFlags(args),
  environment: readEnvironment(lines.join('\n')),
})

/** Returns the user's settings, merged from the inventory and from host files that tsplay does not manage. */
export const k3sGivenSettings = pure(
  (input: {
    k3s_user_config: Settings
    k3s_args: string
    k3s_environment_lines: readonly string[]
    k3s_actual: Installation | null
  }): Settings => {
    const kept = input.k3s_actual?.kept
    const userSources = kept && {
      ...kept,
      drop_ins: kept.drop_ins.filter(({ name }) => !name.includes('-tsplay-')),
    }
    return settingsAfter(
      generatedConfig(input.k3s_user_config, input.k3s_args, input.k3s_environment_lines),
      userSources,
    ).settings
  },
)

/** Returns the effective settings after the node is configured, excluding the token and the join URL. */
export const k3sNextSettings = pure(
  (input: {
    k3s_wanted_config: Settings
    k3s_registration: Settings
    k3s_args: string
    k3s_environment_given: readonly string[]
    kube_own_facts: { k3s?: Installation } | null
  }): Effective => {
    const kept = input.kube_own_facts?.k3s?.kept
    const others = kept?.drop_ins.filter(({ name }) => !name.includes('-tsplay-registration')) ?? []
    const dropIns = [{ name: registrationFile, settings: input.k3s_registration }, ...others]
    return settingsAfter(
      generatedConfig(input.k3s_wanted_config, input.k3s_args, input.k3s_environment_given),
      {
        environment: [],
        flags: null,
        ...kept,
        drop_ins: dropIns.sort((a, b) => (a.name < b.name ? -1 : 1)),
      },
    )
  },
)

export const k3sMasked = pure((settings: Settings): Settings => maskSecrets(settings))

/** Returns the flags whose values hold a secret. A variable of the service's environment, such as `${KEY}`, is none. */
export const k3sSecretFlags = pure((args: string): string[] => {
  const flags = readFlags(args)
  const isSecret = (name: string, value: unknown) =>
    !/(^|=)\$(\w+|\{\w+\})$|:\$\{\w+\}@/.test(String(value)) && isMasked(maskSecrets({ [name]: value })[name])
  return Object.entries(flags).flatMap(([name, values]) =>
    listOf(values).some((value) => isSecret(name, value)) ? `--${name}` : [],
  )
})

/** Replaces masked settings with their inventory values, and drops those that the inventory does not define. */
export const k3sWithSecrets = pure((settings: Settings, config: Settings, args: string): Settings => {
  const given = mergeSources({ environment: {}, files: [config], flags: readFlags(args) }).settings
  const revealed = Object.entries(settings).map(([name, value]) => [
    name,
    listOf(value).some(isMasked) ? given[name] : value,
  ])
  return Object.fromEntries(revealed.filter(([, value]) => value !== undefined))
})
