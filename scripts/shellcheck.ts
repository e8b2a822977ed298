import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { joinedScript } from '../roles/lib/k3s/reset-script.js'
import { loadLibrary } from '../runner/library/load.js'
import { declaredScripts } from '../runner/modules/kit/script.js'
import { allModules } from '../runner/modules/library.js'
import '../runner/python/call.js'
import { diskFiles } from '../runner/syntax/files.js'
import { renderScript } from '../runner/transport/session/script.js'

/** Lints every script that a module may send to a host, in its rendered form, and every *.sh file in the repository. */

const root = fileURLToPath(new URL('..', import.meta.url))
const skipped = /^(?:node_modules|dist|\.dist-.*|\.git|\.lab.*)$/

/** A script in parts, which is checked as a whole. */
const resetParts = join(root, 'roles/k3s_reset/files/reset')

function shellFiles(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (skipped.test(entry.name)) return []
    const path = join(folder, entry.name)
    if (entry.isDirectory()) return path === resetParts ? [] : shellFiles(path)
    return entry.isFile() && entry.name.endsWith('.sh') ? [path] : []
  })
}

/** Checks all files in one call, because starting shellcheck takes longer than checking a typical file. */
function check(folder: string, files: readonly string[], ...args: string[]): boolean {
  const options = { encoding: 'utf8', cwd: folder } as const
  const { error, status, stdout, stderr } = spawnSync(
    'shellcheck',
    ['-f', 'gcc', ...args, '--', ...files],
    options,
  )
  if (error) throw error
  process.stderr.write(stdout + stderr)
  return status === 0
}

/** Writes every script that a module declares to `folder`, and returns the file names. */
function writeModuleScripts(folder: string): string[] {
  // Modules declare their scripts when they are loaded.
  allModules(loadLibrary({ cwd: root, files: diskFiles() }))
  return declaredScripts().map(({ name, script }, index) => {
    writeFileSync(join(folder, `${name}.${index}`), renderScript(script))
    return `${name}.${index}`
  })
}

const folder = mkdtempSync(join(tmpdir(), 'tsplay-shellcheck-'))
try {
  const scripts = writeModuleScripts(folder)
  writeFileSync(join(folder, 'reset.sh'), joinedScript(resetParts))
  const files = shellFiles(root).map((path) => relative(root, path))
  const passed = [check(folder, [...scripts, 'reset.sh'], '-s', 'sh'), check(root, files)]
  console.log(`shellcheck: ${scripts.length} scripts of modules, ${files.length} files`)
  process.exitCode = passed.every(Boolean) ? 0 : 1
} finally {
  rmSync(folder, { recursive: true, force: true })
}
