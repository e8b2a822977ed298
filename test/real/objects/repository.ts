import { once } from 'node:events'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { basename, dirname, join } from 'node:path'
import { runOrThrow } from '../../lab/run.js'
import { kubernetesTools } from '../../support/api-server.js'

/** A chart that renders the objects in its values. */
export const echoFiles = (name: string, version: string) => ({
  'Chart.yaml': `{ apiVersion: v2, name: ${name}, version: ${version} }`,
  'templates/all.yaml':
    '{{ with .Values.error }}{{ fail . }}{{ end }}{{ range .Values.objects }}\n---\n' +
    '{{ toYaml . | replace "CHART_VERSION" $.Chart.Version | replace "RANDOM" (randAlpha 8 | lower) }}\n{{ end }}\n',
})

/** Adds a version of that chart to the repository in a directory. */
export async function publish(
  cwd: string,
  version: string,
  name = 'echo',
  files: Record<string, string> = {},
): Promise<void> {
  for (const [path, text] of Object.entries({ ...echoFiles(name, version), ...files })) {
    mkdirSync(dirname(join(cwd, name, path)), { recursive: true })
    writeFileSync(join(cwd, name, path), text)
  }
  const helm = join(kubernetesTools, 'helm3/bin/helm')
  await runOrThrow(helm, ['package', name], { cwd })
  await runOrThrow(helm, ['repo', 'index', '.'], { cwd })
}

export const login = { username: 'ann', password: "PLANTED $login'" }

/** Serves the files of a directory, with version 1.0.0 of the chart. Below `/private/`, they need the login. */
export async function startRepository(dir: string, address: string, port = 0) {
  await publish(dir, '1.0.0')
  const server = createServer(({ url, headers }, response) => {
    if (
      url!.startsWith('/private/') &&
      headers.authorization !== `Basic ${btoa(`${login.username}:${login.password}`)}`
    )
      return void response.writeHead(401).end()
    const path = join(dir, basename(url!))
    if (existsSync(path)) response.end(readFileSync(path))
    else response.writeHead(404).end()
  }).listen(port, address)
  await once(server, 'listening')
  return {
    url: `http://${address}:${(server.address() as AddressInfo).port}`,
    close: () => void server.close(),
  }
}
