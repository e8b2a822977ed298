import { expect, it } from 'vitest'
import { asWords, hostList } from '../../../runner/host-ranges.js'

const names = (count: number, name: (number: number) => string) =>
  Array.from({ length: count }, (_, at) => name(at + 1))

it.each([
  [['n10', 'n9', 'a'], 'a n9 n10'],
  [names(200, (n) => `web-${String(n).padStart(3, '0')}`), '200 hosts: web-[001:200]'],
  [names(12, (n) => `10.0.0.${n}`).reverse(), '12 hosts: 10.0.0.[1:12]'],
  [[...names(9, (n) => `n${n}.lan`), 'n11.lan', 'db'], '11 hosts: db n[1:9].lan n11.lan'],
  [
    names(9, (n) => `host-${'abcdefghi'[n - 1]}`),
    `9 hosts: ${[...'abcdefghi'].map((l) => `host-${l}`).join(' ')}`,
  ],
])('lists a few hosts by name, and compresses many into ranges', (hosts, text) => {
  expect(hostList(hosts, asWords)).toBe(text)
})
