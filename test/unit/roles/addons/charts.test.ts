import { randomBytes } from 'node:crypto'
import { chmodSync, utimesSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { kubeChartFiles } from '../../../../roles/kube_addons/functions/charts.js'
import {
  kubeExpandDirectories,
  kubeManifestProblems,
} from '../../../../roles/kube_addons/functions/manifests.js'
import { packChart, unpackChart } from '../../../../roles/lib/objects/chart/archive.js'
import { crdsOf } from '../../../../roles/lib/objects/chart/contents.js'
import { chooseVersion, readIndex } from '../../../../roles/lib/objects/chart/versions.js'
import { originOf } from '../../../../roles/lib/objects/input/origin.js'
import { crd } from '../../../real/objects/samples.js'
import { temporaryFolder } from '../../../support/playbook.js'

describe('a chart beside the inventory', () => {
  const project = (files: Record<string, string>) =>
    temporaryFolder({ 'web/Chart.yaml': 'name: site\nversion: 1.10.0', ...files })
  const read = (dir: string, more = {}, isK3s = true) =>
    kubeChartFiles([{ name: 'web', chart: './web', ...more }], isK3s, dir, dir)

  it('is packed without ignored files, times and modes', () => {
    const kept = ['docs', `files/${'long/'.repeat(30)}a`, 'files/top.txt']
    const ignored = ['a.bak', 'files/b.bak', 'files/docs/a', 'top.txt', 'templates/.swap', 'c1']
    const dir = project({
      ...Object.fromEntries([...kept, ...ignored].map((path) => [`web/${path}`, path])),
      'web/.helmignore': '\uFEFF*.bak\r\n# docs\r\ndocs/\r\n/top.txt\r\nc[0-9]',
    })
    const [chart] = read(dir).charts
    expect([...unpackChart(Buffer.from(chart!.content!, 'base64')).keys()]).toEqual([
      '.helmignore',
      'Chart.yaml',
      ...kept,
    ])
    utimesSync(`${dir}/web/docs`, 1, 1)
    chmodSync(`${dir}/web/docs`, 0o755)
    expect(read(dir).charts).toEqual([{ ...chart, chart: 'site', version: '1.10.0' }])
  })

  it.each([
    ['k3s takes 768 KiB', { 'web/large': randomBytes(800_000).toString('base64') }, {}],
    ['helm dependency build ./web', { 'web/requirements.yaml': 'dependencies: [{ name: db }]' }, {}],
    ['is neither a directory', {}, { chart: './wbe' }],
    ['a.yaml does not exist', {}, { values_files: ['a.yaml'] }],
    ['a.yaml:2:', { 'a.yaml': 'a:\n\t- b' }, { values_files: ['a.yaml'] }],
  ])('is refused: %s', (text, files, more) => {
    expect(read(project(files), more).problems.join()).toContain(text)
  })

  it('is not one with an absolute path of kubeadm, or with a repository', () => {
    const dir = project({})
    expect(read(dir, { chart: `${dir}/web` }, false).charts[0]).not.toHaveProperty('content')
    expect(read(dir, { chart: 'web', repo: 'https://charts.example' }).charts[0]).not.toHaveProperty(
      'content',
    )
  })

  it('gets its values merged as Helm merges them', () => {
    const dir = project({
      'a.yaml': 'a: { b: 1, c: [1], d: 1 }\nt: "{{ $x }}"',
      'b.yaml': 'a: { c: [2], d: null }',
    })
    expect(
      read(dir, { values_files: ['a.yaml', 'b.yaml'], values: 'a: { e: 3 }' }).charts[0]!.values,
    ).toEqual({ a: { b: 1, c: [2], d: null, e: 3 }, t: '{{ $x }}' })
  })
})

it('finds the CRDs of enabled subcharts', () => {
  const files = (all: Record<string, string | Buffer>) =>
    new Map(Object.entries(all).map(([path, text]) => [path, Buffer.from(text)]))
  const chart = files({
    'Chart.yaml': '{ name: a, version: 1, dependencies: [{ name: b, alias: db, condition: db.enabled }] }',
    'values.yaml': 'db: { enabled: false }',
    'charts/b.tgz': packChart(
      files({ 'Chart.yaml': '{ name: b, version: 1 }', 'crds/a.json': JSON.stringify(crd('Disk')) }),
    ),
  })
  expect([crdsOf(chart, {}), crdsOf(chart, { db: { enabled: true } })]).toEqual([[], [crd('Disk')]])
})

it.each([
  ['', 'v2.0.0'],
  ['2.0.0', 'v2.0.0'],
  ['1.2', '1.2.10'],
  ['1.x', '1.10.0'],
  ['~1.2.3', '1.2.10'],
  ['^0.1.0', '0.1.5'],
  ['^1.2', '1.10.0'],
  ['>= 1.0, < 1.10', '1.2.10'],
  ['0.1 - 1.2.9', '1.2.9'],
  ['0.2 || 9', '0.2.0'],
  ['3.0.0-rc.1', '3.0.0-rc.1'],
  ['9.9.9', null],
  ['>=1.0.0-0', undefined],
])('resolves the version %j to %s', (wanted, expected) => {
  expect(chooseVersion(['0.1.5', '0.2.0', '1.2.9', '1.2.10', '1.10.0', 'v2.0.0', '3.0.0-rc.1'], wanted)).toBe(
    expected,
  )
})

it.each([
  'entries:\n  db:\n  - version: 9.0.0\n  web:\n  - dependencies:\n    - name: db\n      version: 9.0.0\n    urls:\n    - a.tgz\n    version: 1.10\ngenerated: now',
  'entries:\n    db: []\n    web:\n        - { version: 1.10, urls: [a.tgz] }',
  '{"entries":{"db":[],"web":[{"version":"1.10","urls":["a.tgz"]}]}}',
])('reads an index (%#)', (text) => {
  expect(readIndex(text, 'web')).toEqual({
    names: ['db', 'web'],
    entries: [{ version: '1.10', urls: ['a.tgz'] }],
  })
})

it('tells how to render a kustomize directory, and accepts the Kustomization of Flux', () => {
  const dir = temporaryFolder({
    'a/kustomization.yaml': 'resources: [b.yaml]',
    'b/kustomization.yaml': 'apiVersion: kustomize.toolkit.fluxcd.io/v1',
  })
  const sources = kubeExpandDirectories([{ file: 'a' }, { file: 'b' }], dir, dir)
  expect(kubeManifestProblems(sources, dir, dir).map(String)).toEqual([
    expect.stringMatching(/kubectl kustomize \S+\/a'? > /),
  ])
})

it('names a URL without its secrets', () => {
  expect(originOf('https://me:pw@example.com/0123456789abcdef0123/v1.2/install.yaml?token=a')).toBe(
    'example.com/_/v1.2/install.yaml',
  )
})
