import { JsonLimitError, parseLimitedJson } from '../../json.js'
import type { Script } from '../../transport/transport.js'
import type { Completed, ProbeHost } from './module.js'
import { ModuleFailure } from './module.js'

/** Decodes output as UTF-8 and strips trailing newlines. */
export function outputText(output: Buffer): string {
  return output.toString('utf8').replace(/[\r\n]+$/, '')
}

/** Returns the non-empty lines of the output. */
export function outputLines(output: Buffer): string[] {
  return output
    .toString('utf8')
    .split('\n')
    .filter((line) => line !== '')
}

/** Splits text like Python's `splitlines`, which Ansible uses for `stdout_lines`. */
export function linesOf(text: string): string[] {
  return text === '' ? [] : text.replace(/\r?\n$/, '').split(/\r\n|\n|\r/)
}

/** Returns `rc`, `stdout`, `stderr` and their `_lines` variants. */
export function outputFields(completed: Completed, stripNewlines = true) {
  const stdout = stripNewlines ? outputText(completed.stdout) : completed.stdout.toString('utf8')
  const stderr = stripNewlines ? outputText(completed.stderr) : completed.stderr.toString('utf8')
  return {
    rc: completed.code,
    stdout,
    stderr,
    stdout_lines: linesOf(stdout),
    stderr_lines: linesOf(stderr),
    ...(completed.truncated ? { truncated: true } : {}),
  }
}

/**
 * Runs a script that must exit with 0.
 * @param action the action for the error message, such as `write /etc/x`
 * @throws ModuleFailure with the last lines of the script's stderr
 */
export async function mustRun(host: ProbeHost, script: Script, action: string): Promise<Completed> {
  const completed = await host.run(script)
  if (completed.code !== 0) throw scriptFailure(completed, action)
  return completed
}

/** The exit code of a script that finds a file modified since it was read. */
export const changedExit = 79

/** Thrown if a file changed between probe and apply. The change must be planned again from the current content. */
export class FileChanged extends ModuleFailure {}

/** Builds the error for a script that exited with a non-zero code. */
export function scriptFailure(completed: Completed, action: string): ModuleFailure {
  const fields = outputFields(completed)
  const printed = (fields.stderr || fields.stdout).split('\n').slice(-5).join('\n')
  const Failure = completed.code === changedExit ? FileChanged : ModuleFailure
  return new Failure(`could not ${action}: ${printed || `exit code ${completed.code}`}`, fields)
}

/** Returns Ansible's `start`, `end` (both UTC) and `delta` fields for two times in epoch milliseconds. */
export function timing(startMs: number, endMs: number) {
  const stamp = (ms: number) => `${new Date(ms).toISOString().slice(0, 23).replace('T', ' ')}000`
  const span = Math.max(0, endMs - startMs)
  const pad2 = (n: number) => `${n}`.padStart(2, '0')
  const [h, m] = [Math.floor(span / 3_600_000), Math.floor(span / 60_000) % 60]
  const s = Math.floor(span / 1000) % 60
  const delta = `${h}:${pad2(m)}:${pad2(s)}.${`${span % 1000}`.padStart(3, '0')}000`
  return { start: stamp(startMs), end: stamp(endMs), delta }
}

/** Parses a program's output as JSON. @throws ModuleFailure if it is invalid or exceeds the limits */
export function readJson(program: string, text: string, lengthLimit?: number): unknown {
  try {
    return parseLimitedJson(text, lengthLimit)
  } catch (error) {
    if (error instanceof JsonLimitError)
      throw new ModuleFailure(`the JSON of ${program} cannot be read: ${error.message}`)
    throw new ModuleFailure(`${program} printed no JSON: ${text.slice(0, 200)}`)
  }
}
