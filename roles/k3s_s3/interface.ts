import type { Settings, Text } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { StoredObject } from './lib/answers.js'

export interface Params {
  /** The name of the snapshot to download. */
  k3s_bucket_object: string
  /** The file on the server that gets it. */
  k3s_bucket_dest: string
}

export interface Variables {
  k3s_uses_s3: boolean
  /** The `etcd-s3-…` settings without that prefix, with their secrets. */
  k3s_bucket_settings: Settings
  /** The Secret that has these settings, if k3s takes them from one. */
  k3s_bucket_secret_name: Text
}

export interface Results {
  k3s_bucket_listing: { objects?: readonly StoredObject[] | null; problem?: Text }
  /** Why the last snapshot of this server has not reached S3. */
  k3s_upload_failure: Text
}
