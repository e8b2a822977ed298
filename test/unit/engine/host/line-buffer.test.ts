import { expect, it } from 'vitest'
import { createLineBuffer } from '../../../../runner/engine/host/line-buffer.js'

it('emits complete lines regardless of chunk boundaries', () => {
  const passed: string[] = []
  const lines = createLineBuffer((text) => passed.push(text))
  const bytes = Buffer.from('grüße\nein geheimes wort\nrest')
  for (const byte of bytes) lines.push(Buffer.from([byte]))
  lines.end()
  expect(passed).toEqual(['grüße\n', 'ein geheimes wort\n', 'rest'])
})
