const blockSize = 512

/** Returns the content of each entry of a tar archive, by its name. */
export function filesInTar(archive: Buffer): Map<string, string> {
  const files = new Map<string, string>()
  for (let header = 0; ; ) {
    const start = header + blockSize
    const size = Number.parseInt(archive.toString('latin1', header + 124, header + 136), 8)
    if (!(size >= 0)) return files
    files.set(
      archive.toString('utf8', header, header + 100).split('\0')[0]!,
      archive.toString('utf8', start, start + size),
    )
    header = start + blockSize * Math.ceil(size / blockSize)
  }
}
