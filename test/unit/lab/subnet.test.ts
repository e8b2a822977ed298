import { describe, expect, it } from 'vitest'
import { addressOf, chooseSubnet, freeClusterRanges, overlap, takenRanges } from '../../lab/subnet.js'

describe('takenRanges', () => {
  it('extracts the address ranges from the output of ip, except the default route', () => {
    const text = [
      '1: lo    inet 127.0.0.1/8 scope host lo',
      'default via 192.0.2.1 dev eth0',
      '10.213.7.0/24 dev tsl0 proto kernel scope link src 10.213.7.1',
    ].join('\n')
    expect(takenRanges(text)).toEqual(['127.0.0.1/8', '192.0.2.1', '10.213.7.0/24', '10.213.7.1'])
  })
})

describe('overlap', () => {
  it.each([
    ['10.213.7.0/24', '10.213.7.9', true],
    ['10.213.7.0/24', '10.0.0.0/8', true],
    ['10.213.7.0/24', '10.213.6.128/25', false],
    ['10.213.7.0/24', '0.0.0.0/0', true],
    ['10.213.7.0/24', '10.213.8.1', false],
  ])('%s and %s: %s', (a, b, shared) => {
    expect(overlap(a, b)).toBe(shared)
    expect(overlap(b, a)).toBe(shared)
  })
})

describe('chooseSubnet', () => {
  it('uses the seed if that subnet is free', () => expect(chooseSubnet(7, ['192.0.2.0/24'])).toBe('10.213.7'))

  it('moves on to the next free subnet, wrapping around', () => {
    expect(chooseSubnet(254, ['10.213.254.0/23', '10.213.0.1'])).toBe('10.213.1')
  })

  it('throws if no subnet is free', () => {
    expect(() => chooseSubnet(7, ['10.0.0.0/8'])).toThrow('no free subnet in 10.213.0.0/16')
  })
})

describe('addressOf', () => {
  it('gives each kind of host a separate address range', () => {
    const first = (['server', 'agent', 'busybox'] as const).map((kind) => addressOf('10.213.7', kind, 1))
    expect(first).toEqual(['10.213.7.11', '10.213.7.51', '10.213.7.201'])
  })

  it('throws if the range of a kind is exhausted', () => {
    expect(addressOf('10.213.7', 'server', 39)).toBe('10.213.7.49')
    expect(() => addressOf('10.213.7', 'server', 40)).toThrow('at most 39 server hosts')
  })
})

describe('freeClusterRanges', () => {
  it('omits the ranges that the controller uses', () => {
    expect(freeClusterRanges(['192.0.2.0/24', '10.244.1.7', '10.96.0.10'])).toEqual([
      '10.42.0.0/15',
      '10.233.0.0/16',
    ])
  })
})
