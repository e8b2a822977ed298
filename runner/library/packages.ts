// Roles get packages through `tsplay/kit`. So a copy of a role finds them, at the pinned version, wherever tsplay is installed.

export { default as aws4 } from 'aws4'

/** Loads the X.509 library. It is large and few runs sign, so it is not in the bundle. */
export async function loadX509(): Promise<typeof import('@peculiar/x509')> {
  await import('reflect-metadata')
  return import('@peculiar/x509')
}
