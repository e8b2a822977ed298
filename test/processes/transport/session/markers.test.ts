import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { type Marker, markerReader } from '../../../../runner/transport/session/markers.js'
import { runs } from '../../../support/properties.js'

const nonce = '0123456789abcdef0123456789abcdef'
const beginMarker = `\u0001${nonce}:7:b:4321\n`
const endMarker = `\u0001${nonce}:7:e:3\n`

function read(chunks: readonly Buffer[]): { data: string; markers: Marker[]; maxBuffered: number } {
  const markers: Marker[] = []
  let [data, bytesFed, maxBuffered] = ['', 0, 0]
  const feed = markerReader(nonce, {
    data: (bytes) => {
      data += bytes.toString('latin1')
    },
    marker: (marker) => markers.push(marker),
  })
  for (const chunk of chunks) {
    feed(chunk)
    bytesFed += chunk.length
    maxBuffered = Math.max(maxBuffered, bytesFed - data.length)
  }
  return { data, markers, maxBuffered: maxBuffered }
}

describe('markerReader', () => {
  it('finds markers across any chunk boundaries', async () => {
    const text = `noise${beginMarker}a\u0001b\u0001${nonce.slice(0, 9)}${endMarker}tail`
    const cuts = fc.uniqueArray(fc.integer({ min: 1, max: text.length - 1 }), { maxLength: 30 })
    await fc.assert(
      fc.property(cuts, (at) => {
        const boundaries = [0, ...at.sort((a, b) => a - b), text.length]
        const chunks = boundaries
          .slice(1)
          .map((to, index) => Buffer.from(text.slice(boundaries[index], to), 'latin1'))
        const { data, markers } = read(chunks)
        expect(data).toBe(`noisea\u0001b\u0001${nonce.slice(0, 9)}tail`)
        expect(markers).toEqual([
          { sequence: 7, kind: 'b', value: 4321 },
          { sequence: 7, kind: 'e', value: 3 },
        ])
      }),
      { numRuns: runs(500) },
    )
  })

  it.each([`\u0001${nonce}:x:e:3\n`, `\u0001${nonce}:7:q:3\n`, `\u0001${nonce}:${'9'.repeat(40)}`])(
    'treats the malformed marker %j as output',
    (text) => {
      const { data, markers } = read([Buffer.from(`${text}${' '.repeat(40)}`, 'latin1')])
      expect([data.trimEnd(), markers]).toEqual([text.trimEnd(), []])
    },
  )

  it('buffers only bytes that could start a marker', () => {
    expect(read([Buffer.from('abc'), Buffer.from('\u0001xyz')])).toMatchObject({
      data: 'abc\u0001xyz',
      maxBuffered: 0,
    })
  })
})
