#!/usr/bin/env node
import { exitWith } from './cli/exit.js'
import { watchOutput } from './cli/pipes.js'
import { exitCodes } from './exit-codes.js'
import { readVersion } from './version.js'

/** Handles `--version` without loading the rest of the program. */
async function start(argv: readonly string[]): Promise<void> {
  if (argv.length === 1 && argv[0] === '--version') {
    process.stdout.write(`tsplay ${readVersion()}\n`)
    return exitWith(0)
  }
  // npm only warns of `engines`, and an older Node.js would fail in the middle of a run.
  if (Number.parseInt(process.versions.node, 10) < 26) {
    process.stderr.write(
      `error: tsplay needs Node.js 26 or newer, but ${process.execPath} is ${process.version}\n`,
    )
    return exitWith(exitCodes.badInput)
  }
  const { main } = await import('./cli/main.js')
  await exitWith(await main(argv))
}

watchOutput()
// This is the only place that reads process.argv.
void start(process.argv.slice(2))
