import { expect, test } from 'vitest'
import { covers } from '../../../../roles/lib/kubernetes/compare.js'
import { isInvalid, objectText, resourceWord } from '../../../../roles/lib/kubernetes/manifest.js'

const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 's' }, stringData: { p: 'hunter2' } }
const live = {
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 's', uid: 'x' },
  data: { p: 'aHVudGVyMg==' },
}

test('ignores fields added by the cluster, and detects differences in the given fields', () => {
  const wanted = {
    apiVersion: 'v1',
    kind: 'X',
    metadata: { name: 'a' },
    spec: { list: [{ a: 1 }], gone: null },
  }
  const liveObject = {
    ...wanted,
    metadata: { name: 'a', uid: 'u' },
    spec: { list: [{ a: 1, b: 2 }] },
    status: {},
  }
  expect(covers(wanted, liveObject)).toBe(true)
  expect(covers(wanted, { ...liveObject, spec: { list: [{ a: 2 }] } })).toBe(false)
  expect(covers(wanted, { ...liveObject, spec: { list: [{ a: 1 }, { a: 1 }] } })).toBe(false)
})

test('compares a Secret in its stored encoding, and never shows its data', () => {
  expect(covers(secret, live)).toBe(true)
  expect(covers({ ...secret, stringData: { p: 'other' } }, live)).toBe(false)
  for (const shown of [objectText(live), objectText(secret, live)]) {
    expect(shown).not.toContain('hunter2')
    expect(shown).not.toContain('aHVudGVyMg==')
  }
})

test('qualifies a kind with its API version and group', () => {
  expect(resourceWord({ apiVersion: 'apps/v1', kind: 'Deployment' })).toBe('Deployment.v1.apps')
  expect(resourceWord({ apiVersion: 'v1', kind: 'Pod' })).toBe('Pod')
})

test.each([
  ['The LimitRange "limits" is invalid: spec.limits[0].type: Required value', true],
  [
    'Error from server (BadRequest): error when creating "STDIN": LimitRange in version "v1" cannot be handled as a LimitRange: json: cannot unmarshal object',
    true,
  ],
  [
    'error: error validating "STDIN": error validating data: LimitRange.spec.limits: got "map", expected "array"',
    true,
  ],
  [
    'error: resource mapping not found for name: "x" namespace: "" from "STDIN": no matches for kind "Cron"',
    false,
  ],
  ['The connection to the server 127.0.0.1:6443 was refused', false],
  ['Error from server (NotFound): namespaces "shop" not found', false],
])('detects validation errors of the API server: %s', (stderr, expected) => {
  expect(isInvalid(stderr)).toBe(expected)
})
