import { describe, expect, test } from 'vitest'
import { argumentsOf } from '../../../runner/modules/kit/doc.js'
import {
  argumentsWith,
  executedArguments,
  hostileValues,
  invalidArgumentNames,
  isExecutedArgument,
  validArguments,
} from '../../support/hostile.js'
import { findModule, modules } from '../../support/library.js'

/** Arguments that may contain any byte: file content, and data that is sent as JSON. */
const contentArguments = [
  ...['copy.content', 'kube_first_configs.configs'],
  ...[
    'kube_patch.patch',
    'kube_verify_pods.objects',
    'kube_person_objects.request',
    'kube_person_signing.request',
  ],
]

/** These take the nodes of a plan, and drop the keys that they do not read. */
const nodeLists = [
  'k3s_leave.nodes',
  'kubeadm_leave.nodes',
  'kube_vacate.nodes',
  'kube_volume_move.nodes',
  'kube_network_pods.nodes',
]

test.each(validArguments())('$module.name: the baseline arguments are valid', ({ module, args }) => {
  expect(invalidArgumentNames(module, args)).toBeUndefined()
})

test('every exemption refers to an existing argument', () => {
  for (const name of [...Object.keys(executedArguments), ...contentArguments]) {
    const [module = '', argument] = name.split('.')
    expect(argumentsOf(findModule(module)!).map((row) => row.name)).toContain(argument)
  }
})

describe.each(Object.values(modules))('$name', (module) => {
  test.each(hostileValues)(
    'every argument either accepts %j or is named in the validation error',
    (value) => {
      const coveredArguments = new Set<string>()
      const all = argumentsWith(module, () => [value, `$DIR/${value}`]).filter(
        ({ argument }) => !isExecutedArgument(module, argument),
      )
      for (const { argument, args } of all) {
        const invalidArguments = invalidArgumentNames(module, args)
        if (invalidArguments === undefined || invalidArguments.includes(argument))
          coveredArguments.add(argument)
      }
      expect(
        [...new Set(all.map(({ argument }) => argument))].filter((name) => !coveredArguments.has(name)),
      ).toEqual([])
    },
  )

  test('rejects a NUL byte in any argument, and names the argument', () => {
    for (const { argument, args } of argumentsWith(module, () => ['a\0b', '/a\0b'])) {
      if (contentArguments.includes(`${module.name}.${argument}`)) continue
      const { data } = module.args.safeParse(args)
      if (nodeLists.includes(`${module.name}.${argument}`) && data)
        expect(JSON.stringify(data)).not.toContain('\\u0000')
      else expect(invalidArgumentNames(module, args), JSON.stringify(args)).toContain(argument)
    }
  })
})
