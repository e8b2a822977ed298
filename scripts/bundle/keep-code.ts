import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { readProgram } from './built-program.js'
import { codeCacheSuffix } from './code-cache.js'
import { openWarmUpHost } from './warm-up-host.js'

/**
 * Generates the V8 code cache for program.cjs. First runs typical commands against this machine, in a temporary directory, so
 * that the cache includes the functions they call. Prints the export names of the public API.
 */
const path = resolve(process.argv[2]!)
// Remove the cache of an earlier build, which V8 would accept if the program has the same length.
rmSync(`${path}.${codeCacheSuffix}`, { force: true })
delete process.env.TSPLAY_KEEP_CONNECTIONS
const folder = mkdtempSync(join(tmpdir(), 'tsplay-warm-up-'))
const host = await openWarmUpHost(folder)
const write = process.stdout.write.bind(process.stdout)
let printed = ''
process.stdout.write = (text: string | Uint8Array) => {
  printed += text
  return true
}
try {
  const { script, program } = readProgram(path)
  for (const name of ['warm-up.yaml', 'warm-up-tasks.yaml', 'warm-up.ejs'])
    cpSync(fileURLToPath(new URL(`warm-up/${name}`, import.meta.url)), join(folder, name))
  const inventory = join(folder, 'hosts.yaml')
  const hosts = {
    here: { greeting: '{{ inventory_hostname }}', ansible_connection: 'local' },
    there: host.variables,
    nowhere: { ansible_host: '127.0.0.1', ansible_port: 1, ansible_timeout: 1 },
  }
  writeFileSync(inventory, JSON.stringify({ all: { hosts } }))
  const run = async (...args: string[]): Promise<void> => {
    // Retry, because the host may time out on a busy machine.
    for (let tries = 1; ; tries++) {
      printed = ''
      const code = await program.main(args)
      if (code === 0) return
      if (tries === 3) throw new Error(`${args.join(' ')} ended with ${code}:\n${printed}`)
    }
  }
  await run('-i', inventory, join(folder, 'warm-up.yaml'), '--output', 'plain')
  await run('adhoc', 'there', '-i', inventory, '-m', 'ping')
  await run('-i', 'inventories/ha.yaml', 'playbooks/cluster.yaml', '--syntax-check')
  writeFileSync(`${path}.${codeCacheSuffix}`, script.createCachedData())
  write(Object.keys(await program.api()).join(', '))
} finally {
  host.close()
  rmSync(folder, { recursive: true, force: true })
}
