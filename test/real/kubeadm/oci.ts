import { mkdirSync, readFileSync } from 'node:fs'
import type { ServerResponse } from 'node:http'
import { join } from 'node:path'
import { sha256Of } from '../../lab/kubeadm/images.js'
import { runOrThrow } from '../../lab/run.js'

const mediaType = 'application/vnd.oci.image.manifest.v1+json'

/** Unpacks an image archive into `dir`. Returns a function that answers a registry's requests for its manifest and blobs. */
export async function registryImage(archive: string, dir: string) {
  mkdirSync(dir, { recursive: true })
  await runOrThrow('tar', ['-C', dir, '-xf', archive])
  const read = (name: string) => readFileSync(join(dir, name))
  const blobs = new Map<string, Buffer>()
  const blob = (type: string) => (name: string) => {
    const digest = `sha256:${sha256Of(join(dir, name))}`
    blobs.set(digest, read(name))
    return { mediaType: `application/vnd.oci.image.${type}`, digest, size: blobs.get(digest)!.length }
  }
  const [{ Config, Layers }] = JSON.parse(read('manifest.json').toString())
  const manifest = JSON.stringify({
    ...{ schemaVersion: 2, mediaType },
    ...{ config: blob('config.v1+json')(Config), layers: Layers.map(blob('layer.v1.tar')) },
  })
  return (url: string, response: ServerResponse): ServerResponse => {
    const body = blobs.get(/sha256:\w+/.exec(url)?.[0] ?? '') ?? manifest
    return response.writeHead(200, { 'content-type': mediaType, 'content-length': body.length }).end(body)
  }
}

/** Writes a self-signed certificate into `dir`, as ca.pem. Returns the options of an HTTPS server. */
export async function selfSigned(dir: string, name: string): Promise<{ key: Buffer; cert: Buffer }> {
  mkdirSync(dir, { recursive: true })
  const request = 'req -x509 -newkey rsa:2048 -nodes -subj /CN=mirror -keyout key.pem -out ca.pem -addext'
  await runOrThrow('openssl', [...request.split(' '), `subjectAltName=${name}`], { cwd: dir })
  return { key: readFileSync(join(dir, 'key.pem')), cert: readFileSync(join(dir, 'ca.pem')) }
}
