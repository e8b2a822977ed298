import { readFileSync } from 'node:fs'
import type { Lab } from '../lab.js'

/** Maps the example addresses in the documentation to lab hosts. */
export const manualHosts = { '10.0.0.11': 'server-1', '10.0.0.21': 'agent-1', '10.0.0.22': 'agent-2' }

/** Returns a page with the addresses and the user of the lab in place of the examples. */
export const pageOf = (lab: Lab, page: string): string =>
  Object.entries(manualHosts).reduce(
    (text, [address, name]) =>
      text.replaceAll(address, lab.hosts.find((host) => host.name === name)!.address),
    readFileSync(new URL(`../../../${page}`, import.meta.url), 'utf8').replaceAll('ubuntu', 'debian'),
  )

/** Returns the `sh` blocks of a page, with the releases of the lab. */
export const blocksOf = (lab: Lab, page: string, releases: Readonly<Record<string, string>> = {}): string[] =>
  [...pageOf(lab, page).matchAll(/^```sh\n([\s\S]*?)^```$/gm)].map(([, text = '']) =>
    text.replace(/v1\.\d+\.\d+\+k3s\d/g, (release) => releases[release] ?? release),
  )

export const tutorialBlocks = (lab: Lab, first: string, second: string): string[] =>
  blocksOf(lab, 'docs/tutorial.md', { 'v1.36.4+k3s1': first, 'v1.37.4+k3s1': second })
