import { expect, it } from 'vitest'
import { onEach } from './variables.js'

const key = 'svccontroller.k3s.cattle.io'

/** Returns the ServiceLB labels of hosts a and b. */
function labels(a: object, b: object) {
  const magic = { groups: { server: ['a'], agent: ['b'] }, ansible_play_hosts: ['a', 'b'], facts: {} }
  return onEach(
    ['k3s_cluster'],
    { a: { vars: { ...a }, magic }, b: { vars: { ...b }, magic } },
    'k3s_servicelb_labels',
  )
}

it('sets no labels if no host is selected', () => {
  expect(labels({}, {})).toEqual({ a: {}, b: {} })
})

it('labels hosts that are selected or have a pool, and removes the labels from the others', () => {
  const unused = { [`${key}/enablelb`]: null, [`${key}/lbpool`]: null }
  expect(labels({ k3s_servicelb: true }, {})).toEqual({
    a: { ...unused, [`${key}/enablelb`]: 'true' },
    b: unused,
  })
  expect(labels({ k3s_servicelb_pool: 'edge' }, { k3s_servicelb: false })).toEqual({
    a: { [`${key}/enablelb`]: 'true', [`${key}/lbpool`]: 'edge' },
    b: unused,
  })
})

it.each([[['edge', 'dmz']], ['edge, dmz']])(
  'sets one label per pool for a host in several pools: %j',
  (pools) => {
    expect(labels({ k3s_servicelb_pool: pools }, { k3s_servicelb_pool: 'edge' })).toEqual({
      a: {
        [`${key}/enablelb`]: 'true',
        [`${key}/lbpool`]: null,
        [`lbpool.${key}/edge`]: 'true',
        [`lbpool.${key}/dmz`]: 'true',
      },
      b: {
        [`${key}/enablelb`]: 'true',
        [`${key}/lbpool`]: 'edge',
        [`lbpool.${key}/edge`]: null,
        [`lbpool.${key}/dmz`]: null,
      },
    })
  },
)
