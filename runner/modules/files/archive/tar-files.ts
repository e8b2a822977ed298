const block = 512

/** Returns the regular files of an uncompressed tar archive, by their paths. */
export function filesOfTar(tar: Buffer): Map<string, Buffer> {
  const files = new Map<string, Buffer>()
  let longName: string | undefined
  for (let at = 0; tar[at]; ) {
    const field = (from: number, length: number): string =>
      tar.toString('utf8', at + from, at + from + length).split('\0')[0]!
    const type = field(156, 1)
    const size = Math.abs(Number.parseInt(field(124, 12), 8))
    const content = tar.subarray(at + block, at + block + size)
    const path = longName ?? [field(345, 155), field(0, 100)].filter(Boolean).join('/')
    if (type === '0' || type === '') files.set(path, content)
    longName = type === 'L' ? field(block, size) : undefined
    if (type === 'x') longName = /^\d+ path=(.*)$/m.exec(String(content))?.[1]
    at += block * (1 + Math.ceil(size / block))
  }
  return files
}
