import { once } from 'node:events'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { basename, join } from 'node:path'
import { runOrThrow } from '../../lab/run.js'
import { kubernetesTools } from '../../support/api-server.js'

/** Adds a version of the chart `echo`, which renders the objects in its values, to the repository in a directory. */
export async function publish(cwd: string, version: string): Promise<void> {
  mkdirSync(join(cwd, 'echo/templates'), { recursive: true })
  writeFileSync(join(cwd, 'echo/Chart.yaml'), `{ apiVersion: v2, name: echo, version: ${version} }`)
  const template =
    '{{ range .Values.objects }}\n---\n{{ toYaml . | replace "CHART_VERSION" $.Chart.Version }}\n{{ end }}\n'
  writeFileSync(join(cwd, 'echo/templates/all.yaml'), template)
  const helm = join(kubernetesTools, 'helm3/bin/helm')
  await runOrThrow(helm, ['package', 'echo'], { cwd })
  await runOrThrow(helm, ['repo', 'index', '.'], { cwd })
}

/** Serves the files of a directory, with version 1.0.0 of the chart. */
export async function startRepository(dir: string, address: string, port = 0) {
  await publish(dir, '1.0.0')
  const server = createServer(({ url }, response) => {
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
