import { filesOfTar } from 'tsplay/kit'

/** Returns the text of each file of a tar archive, by its path. */
export const filesInTar = (archive: Buffer): Map<string, string> =>
  new Map([...filesOfTar(archive)].map(([path, content]) => [path, String(content)]))
