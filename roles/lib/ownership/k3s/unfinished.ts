import type { UnfinishedOperation } from '../../cluster/types.js'

/** The files that exist while an operation is unfinished, in the data directory of k3s or in that of its configuration. */
const marks = {
  data: { 'server/.tsplay-token-before': 'token', 'server/.tsplay-token-next': 'token' },
  config: {
    '.tsplay-service-key': 'service-key',
    '.tsplay-ca-pending': 'ca',
    '.tsplay-rotated': 'certificates',
    '.tsplay-encryption': 'encryption',
    '.tsplay-encryption-key': 'encryption-key',
  },
} as const satisfies Record<string, Record<string, UnfinishedOperation>>

/** Returns the names of these files as words of a script. */
export const markNames = (place: keyof typeof marks): string => Object.keys(marks[place]).join(' ')

/** Returns the operations whose files are among the paths. */
export function unfinishedOperations(
  paths: readonly string[],
  directories: Readonly<Record<keyof typeof marks, string>>,
): UnfinishedOperation[] {
  const found = (['data', 'config'] as const).flatMap((place) =>
    Object.entries(marks[place]).flatMap(([name, operation]) =>
      paths.includes(`${directories[place]}/${name}`) ? operation : [],
    ),
  )
  // A new key of the service accounts is installed as new CAs are.
  return [...new Set(found)].filter((each) => each !== 'ca' || !found.includes('service-key'))
}
