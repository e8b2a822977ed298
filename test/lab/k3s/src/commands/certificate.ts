import type { Config } from '../config/config.js'
import { certificateFlags, flagTable, rotateCaFlags } from '../config/flags.js'
import { Fatal, log } from '../core/log.js'
import { directories } from '../core/start.js'
import { renderTable } from '../kubectl/table.js'
import { rotateCertificates } from '../operations/rotateCertificates.js'
import { bootstrapPaths, passwdFile, readShared } from '../operations/sharedFiles.js'
import { certificateRows, formatRemaining, type Row } from '../pki/certificateInfo.js'
import { filesOf, serviceNames } from '../pki/services.js'
import { logInfo, requestServer, runSubcommand, type Subcommand, serverToken } from './local.js'

/** Returns the requested services, or all services of this host by default. @throws Fatal for an unknown name */
function selectedServices(config: Config, action: string): string[] {
  const wanted = config.list('service')
  for (const name of wanted)
    if (!serviceNames.all.includes(name)) throw new Fatal(`service ${name} is not recognized`)
  if (wanted.length > 0) return wanted
  const { isServer } = directories(config)
  logInfo(
    isServer()
      ? `Server detected, ${action} agent and server certificates`
      : `Agent detected, ${action} agent certificates`,
  )
  return isServer() ? serviceNames.all : serviceNames.agent
}

const levels = { OK: 'info', WARNING: 'warning', EXPIRED: 'error', 'NOT YET VALID': 'error' } as const
const statusPhrases = {
  OK: 'is ok, expires at',
  WARNING: 'will expire within 120 days at',
  EXPIRED: 'expired at',
  'NOT YET VALID': 'is not valid before',
} as const

const shortDate = (iso: string): string => {
  const [, day, month, year, clock] = /, (\d+) (\w+) (\d+) (\d+:\d+)/.exec(new Date(iso).toUTCString()) ?? []
  return `${month} ${day}, ${year} ${clock} UTC`
}

function table(rows: readonly Row[]): string {
  const titles = ['FILENAME', 'SUBJECT', 'USAGES', 'EXPIRES', 'RESIDUAL TIME', 'STATUS']
  const underlines = titles.map((title) => '-'.repeat(title.length))
  const cells = rows.map((row) => [
    row.Filename,
    row.Subject,
    row.Usages.join(','),
    shortDate(row.ExpiryTime),
    formatRemaining(row.ResidualTime),
    row.Status,
  ])
  return `\n${renderTable([titles, underlines, ...cells])}`
}

async function check(config: Config): Promise<void> {
  const rows = certificateRows(filesOf(directories(config), selectedServices(config, 'checking')))
  const output = config.str('output') ?? 'text'
  if (output === 'table') process.stdout.write(table(rows))
  else if (output === 'json') process.stdout.write(`${JSON.stringify({ Certificates: rows })}\n`)
  else if (output === 'yaml') process.stdout.write((await import('yaml')).stringify({ certificates: rows }))
  else if (output !== 'text') throw new Fatal(`invalid output format ${output}`)
  else
    for (const row of rows)
      log(
        levels[row.Status],
        `${row.Filename}: certificate ${row.Subject} (${row.Usages.join(',')}) ${statusPhrases[row.Status]} ${row.ExpiryTime}`,
      )
}

/** Uploads the files in `--path`/tls. Missing ones stay unchanged. Like k3s, it reports success even if all are missing. */
async function rotateCa(config: Config): Promise<void> {
  const directory = config.str('path') ?? ''
  const token = serverToken(config, undefined)
  const names = bootstrapPaths(false).filter((name) => name.startsWith('tls/') && name !== passwdFile)
  const files = readShared(directory, names)
  for (const name of names)
    if (files[name] === undefined)
      log('warning', `failed to stat ${name}: stat ${directory}/${name}: no such file or directory`)
  await requestServer({
    method: 'PUT',
    path: '/v1-k3s/cert/cacerts',
    body: { files, force: config.bool('force') },
    server: config.str('server'),
    token,
  })
  process.stdout.write('certificates saved to datastore\n')
}

const commands: Subcommand[] = [
  {
    name: 'certificate check',
    usage: 'Check k3s component certificates on disk',
    flags: [...certificateFlags, ...flagTable('output,o:string')],
    run: check,
  },
  {
    name: 'certificate rotate',
    usage: 'Rotate k3s component certificates on disk',
    flags: certificateFlags,
    run: (config) => rotateCertificates(directories(config), selectedServices(config, 'rotating')),
  },
  {
    name: 'certificate rotate-ca',
    usage: 'Write updated k3s CA certificates to the datastore',
    flags: rotateCaFlags,
    needs: 'path',
    run: rotateCa,
  },
]

/** Implements `k3s certificate check|rotate|rotate-ca`. */
export const certificate = (argv: readonly string[]): Promise<void> =>
  runSubcommand('Manage K3s certificates', commands, argv)
