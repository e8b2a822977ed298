import { z } from 'tsplay'
import { int, withoutNul } from 'tsplay/kit'

export const bucketArgs = {
  settings: withoutNul(z.record(z.string(), z.unknown())).describe(
    'The settings `etcd-s3-…` of k3s, without this prefix.',
  ),
  timeout: int.default(20).describe('The longest wait for a connection or for data, in seconds.'),
}
