import { ModuleFailure, pure } from 'tsplay'
import { wrongSetting } from 'tsplay/kit'

const known = ['amd64', 'arm64', 'arm', 'ppc64le', 's390x']

/** Parses the option `architectures`: a list, or names with commas between them. */
export const kubeArchitectures = pure((given: unknown): string[] => {
  const names = [...new Set(String(given).split(/\s*,\s*/))]
  const unknown = names.find((name) => !known.includes(name))
  if (unknown !== undefined)
    throw new ModuleFailure(
      wrongSetting('architectures', `architectures has '${unknown}': use ${known.join(', ')}`),
    )
  return names
})
