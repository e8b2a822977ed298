/** The S3 settings for snapshots. */
export interface Bucket {
  endpoint?: string
  bucket?: string
  /** The name of a Secret that contains the other settings. */
  configSecret?: string
}

/**
 * Returns the error that k3s reports for an unreachable bucket. The stand-in treats every bucket as unreachable, and cannot
 * read the configuration Secret either.
 */
export function bucketProblem({ endpoint = 's3.amazonaws.com', bucket = '', configSecret }: Bucket): string {
  if (configSecret !== undefined && bucket === '')
    return `failed to get config from etcd-s3-config-secret ${configSecret}`
  const url = `https://${endpoint}/${bucket}/`
  const host = endpoint.split(':')[0]
  return `failed to test for existence of bucket ${bucket}: Get "${url}": dial tcp: lookup ${host}: no such host`
}

/** Returns the S3 settings of a configuration, or undefined if S3 is disabled. */
export function bucketOf(
  config: {
    bool(name: string): boolean
    str(name: string): string | undefined
  },
  prefix: 's3' | 'etcd-s3',
): Bucket | undefined {
  if (!config.bool(prefix)) return undefined
  const option = (name: string): string | undefined => config.str(`${prefix}-${name}`)
  const [endpoint, bucket, configSecret] = [option('endpoint'), option('bucket'), option('config-secret')]
  return {
    ...(endpoint === undefined ? {} : { endpoint }),
    ...(bucket === undefined ? {} : { bucket }),
    ...(configSecret === undefined ? {} : { configSecret }),
  }
}
