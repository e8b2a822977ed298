import { randomBytes } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { readText, writeFile } from '../core/files.js'
import { passwdFile } from './sharedFiles.js'

/** Writes server/cred/passwd if its content differs, and generates the IPsec key if it is missing. */
export function writeUsers(serverDir: string, token: string, agentToken: string | undefined): void {
  const file = path.join(serverDir, passwdFile)
  const field = (text: string): string => (/[",\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text)
  const line = (user: string, role: string, password: string): string =>
    `${field(password)},${user},${user},k3s:${role}\n`
  const text = line('node', 'agent', agentToken ?? token) + line('server', 'server', token)
  if (readText(file) !== text) writeFile(file, text, 0o600)
  const psk = path.join(serverDir, 'cred/ipsec.psk')
  if (!fs.existsSync(psk)) writeFile(psk, `${randomBytes(48).toString('hex')}\n`, 0o600)
}

/** Returns the password of the user `server` in server/cred/passwd. */
export const serverPassword = (serverDir: string): string | undefined =>
  /^(.*),server,server,/m.exec(readText(path.join(serverDir, passwdFile)) ?? '')?.[1]
