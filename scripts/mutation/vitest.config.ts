import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { defineConfig } from 'vitest/config'
import { unit } from '../../vitest.config.js'

const subjects = JSON.parse(readFileSync(resolve(import.meta.dirname, 'subjects.json'), 'utf8'))

export default defineConfig({
  root: resolve(import.meta.dirname, '../..'),
  // A thread accepts no flags of V8.
  test: { ...unit, execArgv: [], include: subjects[process.env.TSPLAY_SUBJECT!].tests },
})
