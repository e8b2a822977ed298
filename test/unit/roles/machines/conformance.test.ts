import { describe, expect, it } from 'vitest'
import { type KubeletFiles, readKubelet } from '../../../../roles/lib/host/conformance/kubelet.js'
import { judge } from '../../../../roles/lib/host/conformance/result.js'
import { nodeConformanceCheckModule } from '../../../../roles/node_conformance/library/node_conformance_check.js'

describe('readKubelet', () => {
  const files: KubeletFiles = {
    argv: ['kubelet'],
    config: { staticPodPath: '/a' },
    servers: ['https://127.0.0.1:6443'],
    listening: [22],
  }

  it('prefers flags over the configuration file', () => {
    expect(readKubelet(files)).toEqual({ manifests: '/a', runtime: 'unix:///run/containerd/containerd.sock' })
    const argv = ['kubelet', '--pod-manifest-path', '/b', '--container-runtime-endpoint=unix:///c']
    expect(readKubelet({ ...files, argv })).toEqual({ manifests: '/b', runtime: 'unix:///c' })
  })

  it.each<[Partial<KubeletFiles>, RegExp]>([
    [{ servers: [] }, /no --kubeconfig/],
    [{ servers: ['https://localhost.example.com:6443'] }, /belongs to the cluster/],
    [{ listening: [6443] }, /belongs to the cluster/],
    [{ config: {} }, /needs static pods/],
  ])('rejects a kubelet with %j', (change, message) => {
    expect(readKubelet({ ...files, ...change })).toEqual({ problem: expect.stringMatching(message) })
  })
})

it.each([
  [
    '0\n\x1b[1mRan 3 of 9 Specs in 1 seconds\nSUCCESS! -- \x1b[32m3 Passed | 0 Failed',
    true,
    /^3 of 3 tests passed/,
  ],
  ['1\nRan 3 of 9 Specs in 1 seconds\nFAIL! -- 2 Passed | 1 Failed', false, /only 2 of 3/],
  ['1\nRan 0 of 9 Specs in 1 seconds', false, /during its setup/],
  ['0\nRan 0 of 9 Specs in 1 seconds', false, /no test ran/],
  ['0', false, /without a summary/],
  ['timeout', false, /did not end in time/],
])('evaluates the test output %j', (output, passed, text) => {
  expect(judge(output)).toEqual({ passed, text: expect.stringMatching(text) })
})

it.each([
  ['\\[NodeConformance\\]|Mirror', true],
  ['(?i)pod(?P<a>s)(?s:.)', true],
  ['[a', false],
  ['a(?!b)', false],
])('validates the focus pattern %s', (focus, valid) => {
  expect(nodeConformanceCheckModule.args.safeParse({ image: 'a', timeout: 1, focus }).success).toBe(valid)
})
