import { existsSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { dropTempFiles } from '../../../../runner/modules/files/lib/temp-files.js'
import { temporaryFolder } from '../../../support/playbook.js'
import { eventually, exited, openShell, shells } from '../../../support/shells.js'

/** Sessions of concurrent tests may also remove these files, so the tests cannot assert that they exist before the cleanup. */
describe.each(shells().map((shell) => ({ name: shell.join(' '), shell })))(
  'cleanup of partial uploads in $name',
  ({ shell }) => {
    const open = (removeStaleUploads = false) => {
      const session = openShell(shell, { removeStaleUploads: removeStaleUploads })
      onTestFinished(() => session.close())
      return session
    }
    const writePartialUpload = (folder: string, name = '.tsplay.part'): string => {
      writeFileSync(join(folder, name), 'part')
      return join(folder, name)
    }

    it('removes the uploads of a killed shell, but not those of a live shell', async () => {
      const folder = temporaryFolder()
      const [staleUpload, activeUpload] = [
        writePartialUpload(folder, ".tsplay.it's left"),
        writePartialUpload(folder, '.tsplay.used'),
      ]
      const [killed, living] = [open(), open()]
      killed.removeOnExit(staleUpload)
      living.removeOnExit(activeUpload)
      await exited(living, 'true')
      expect(await killed.run({ body: 'kill -KILL $$; sleep 5' })).not.toMatchObject({ kind: 'exited' })
      open()
      const next = open(true)
      await eventually(() => !existsSync(staleUpload))
      await exited(next, 'true')
      expect(existsSync(activeUpload)).toBe(true)
      await living.close()
      expect(readdirSync(folder)).toEqual([])
    })

    it('removes uploads when an abort kills a shell that has queued scripts', async () => {
      const folder = temporaryFolder()
      const tempFile = writePartialUpload(folder)
      const session = open()
      session.removeOnExit(tempFile)
      const abort = new AbortController()
      const options = { signal: abort.signal, onOutput: () => abort.abort() }
      const scripts = ['echo begun; sleep 600', 'touch "$folder/next"'].map((body) => ({
        body,
        vars: { folder },
      }))
      const outcomes = await Promise.all(scripts.map((script) => session.run(script, options)))
      expect(outcomes.map(({ kind }) => kind)).toEqual(['aborted', 'aborted'])
      expect(readdirSync(folder)).toEqual([])
    })

    it('later removes files that a script could not remove from a read-only file system', async () => {
      const folder = temporaryFolder()
      const tempFile = writePartialUpload(folder)
      const readOnly = `rm() { return 1; }\n${dropTempFiles}cd "$folder" && fs_drop '' ./.tsplay.part`
      await exited(open(), { body: readOnly, vars: { folder } })
      open(true)
      await eventually(() => !existsSync(tempFile))
    })

    it('removes only tsplay temporary files, even if the cleanup list names other files', async () => {
      const folder = temporaryFolder()
      const [file, last] = [writePartialUpload(folder, 'file'), writePartialUpload(folder)]
      const readOnly = `rm() { return 1; }\n${dropTempFiles}fs_drop "$file" "$last"`
      await exited(open(), { body: readOnly, vars: { file, last } })
      open(true)
      await eventually(() => !existsSync(last))
      expect(readdirSync(folder)).toEqual(['file'])
    })
  },
)
