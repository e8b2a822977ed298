import { expect, it } from 'vitest'
import {
  k3sCharts,
  kubeChartFiles,
  kubeHelmArguments,
} from '../../../../roles/kube_addons/functions/charts.js'
import { parseValuesFile, valuesText } from '../../../../roles/lib/objects/input/values-file.js'
import { readableValues } from '../../../support/helm-values.js'

it.each(readableValues)('reads %j as Helm 4 does', (text, values) => {
  expect(parseValuesFile('v.yaml', text)).toEqual(values)
})

it.each([
  ['host: {{ PLANT }}', 'not a template'],
  ['password: *PLANT', 'begins with *'],
  ['password: |PLANT', 'quote the value'],
  ['password: "\\UPLANT123"', 'single quotes'],
  ['password: !PLANT', 'unknown tag'],
  ['password: !a!PLANT', 'begins with !'],
  ['password: "a"PLANT', 'quote the value'],
  ['password: ]PLANT', 'quote the value'],
  ['a: !!set { PLANT }', 'unknown tag'],
  ['a: !!binary /w==', '!!binary'],
  ['a: [-, x]', 'quote'],
  ['a: [b:]', 'quote'],
  ['a: .inf', 'quote it'],
  ['a: &a [*a]', 'no anchor'],
  ['null: 1', 'quote it'],
  ['# comment\ra: 1', 'CR alone'],
  ['--- { a: 1 }', 'new line'],
  ['...\na: 1', 'Helm ignores'],
  [`a: ${'['.repeat(150)}${']'.repeat(150)}`, '100 levels'],
])('refuses %j at its line, and does not quote it', (line, advice) => {
  const parse = () => parseValuesFile('v.yaml', `first: 1\n${line}\n`)
  expect(parse).toThrow(/^v\.yaml:2:\d+: (?!.*PLANT)/)
  expect(parse).toThrow(advice)
})

it('refuses a key in brackets whose tag is on the line before', () => {
  expect(() => parseValuesFile('v.yaml', '{ a: 1, !!str\n  b: 2 }')).toThrow(/^v\.yaml:2:.*one line/)
})

it('refuses a later document that is not a mapping', () => {
  expect(() => parseValuesFile('v.yaml', 'a: 1\n---\n- b')).toThrow('v.yaml:3:1: values must be a mapping')
})

it.each([
  [{ a: 1 }, 'a: 1'],
  [{ key: 'a\nb\n' }, 'key: |\n  a\n  b\n'],
  ['key: |\n  a', 'key: |\n  a\n'],
  ['a: 1 # mine', 'a: 1 # mine'],
  ['a: 1\n---\nb: 2', 'a: 1\nb: 2'],
])('gives k3s %j as %j', (values, text) => {
  expect(valuesText(values)).toBe(text)
})

it.each([
  [{ repo: 'oci://example.com/charts' }, 'oci://example.com/charts/web'],
  [{ repo: 'oci://example.com/charts/', chart: 'site' }, 'oci://example.com/charts/site'],
])('joins the OCI repository of %j with the chart', (item, url) => {
  const { charts } = kubeChartFiles([{ name: 'web', ...item }], true, '/')
  expect(k3sCharts({ cluster_charts: charts })[0]!.objects[0]!.spec).toEqual({
    chart: url,
    targetNamespace: 'default',
    createNamespace: true,
  })
  expect(kubeHelmArguments(charts[0]!)).not.toHaveProperty('chart_repo_url')
})
