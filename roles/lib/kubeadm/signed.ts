import type { KeyObject } from 'node:crypto'
import type { HostFile } from '../pki/authorities.js'
import { keyText } from '../pki/pem.js'

export const publicFile = (dest: string, content: string): HostFile => ({ dest, content, mode: '0644' })
export const secretFile = (dest: string, content: string): HostFile => ({ dest, content, mode: '0600' })

/** Returns PATH.key and PATH.crt. */
export const pairFiles = (path: string, key: KeyObject, certificate: string): HostFile[] => [
  secretFile(`${path}.key`, keyText(key)),
  publicFile(`${path}.crt`, certificate),
]

/** Renders the file that the step function install_signed reads. */
export const signedText = (files: readonly HostFile[]): string =>
  files
    .map(({ dest, mode, content }) => `${dest} ${mode} ${Buffer.from(content).toString('base64')}\n`)
    .join('')
