import { pure } from 'tsplay'

/** Returns the pause image in the manifest.json of an image archive. Without one, it is that of releases before July 2026. */
export const k3sPauseImage = pure(
  (manifest: string): string =>
    `docker.io/rancher/mirrored-pause:${/rancher\/mirrored-pause:([\w.-]+)"/.exec(manifest)?.[1] ?? '3.6'}`,
)
