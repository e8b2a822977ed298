const blockSize = 512

/** Returns the text of a file in a tar archive, or undefined if the archive lacks it. */
export function textInTar(archive: Buffer, name: string): string | undefined {
  for (let header = 0; ; ) {
    const start = header + blockSize
    const size = Number.parseInt(archive.toString('latin1', header + 124, header + 136), 8)
    if (!(size >= 0)) return undefined
    if (archive.toString('utf8', header, header + 100).split('\0')[0] === name)
      return archive.toString('utf8', start, start + size)
    header = start + blockSize * Math.ceil(size / blockSize)
  }
}
