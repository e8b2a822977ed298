import { resolve } from 'node:path'
import { defineControl, z } from 'tsplay'
import { int, name, text, word } from 'tsplay/kit'

/** Whether a pattern is a valid Go regular expression. Go has its own syntax for flags and named groups, and no lookaround. */
function isGoPattern(pattern: string): boolean {
  try {
    new RegExp(pattern.replace(/\(\?(?:[imsU-]+(\))|[imsU-]+:|P<\w+>)/g, '($1'))
  } catch {
    return false
  }
  return !/(?<!\\)\(\?<?[=!]/.test(pattern)
}

const pattern = text.refine(isGoPattern, 'must be a regular expression of Go').nullish()

export const nodeConformanceCheckModule = defineControl({
  name: 'node_conformance_check',
  doc: {
    summary: 'Check the settings of a node conformance test',
    description:
      'Returns `options` for `docker run`, and `results` as an absolute path. Contacts no host, and changes nothing.',
    examples: [
      '- node_conformance_check: { image: "node-test:v1.37", focus: MirrorPod, timeout: 600 }\n  register: settings',
    ],
  },
  args: z.strictObject({
    image: word.describe('The image of the test.'),
    focus: pattern.describe('The tests to run.'),
    skip: pattern.describe('The tests to skip.'),
    results: name.default('conformance').describe('The directory for results on the controller.'),
    timeout: int
      .refine((seconds) => seconds > 0, 'must be positive')
      .describe('Time limit of the test, in seconds.'),
  }),
  readOnly: true,
  run: ({ image, focus, skip, results }) => ({
    fields: {
      results: results.startsWith('~') ? results : resolve(results),
      options: Object.entries({ FOCUS: focus, SKIP: skip }).flatMap(([name, value]) =>
        typeof value === 'string' ? `--env=${name}=${value}` : [],
      ),
    },
    says: /\/node-test(?:-\w+)?:0\.2$/.test(image)
      ? `${image} is from 2016, and fails on current hosts. Build an image for your Kubernetes version, and set conformance_image`
      : undefined,
  }),
})
