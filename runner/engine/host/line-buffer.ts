import { StringDecoder } from 'node:string_decoder'

/** An incomplete line is flushed at this length, to bound memory use. */
const maxLength = 64 * 1024

/** Buffers output into whole lines, so that a character or secret split across two chunks is emitted in one piece. */
export interface LineBuffer {
  push(chunk: Buffer): void
  end(): void
}

export function createLineBuffer(onLines: (text: string) => void): LineBuffer {
  const decoder = new StringDecoder('utf8')
  let rest = ''
  const flush = (text: string): void => {
    if (text !== '') onLines(text)
  }
  return {
    push(chunk) {
      rest += decoder.write(chunk)
      const end = rest.lastIndexOf('\n') + 1
      if (end === 0 && rest.length < maxLength) return
      const cut = end === 0 ? rest.length : end
      flush(rest.slice(0, cut))
      rest = rest.slice(cut)
    },
    end() {
      flush(rest + decoder.end())
      rest = ''
    },
  }
}
