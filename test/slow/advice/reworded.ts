import { expect } from 'vitest'
import type { Files } from '../../../runner/syntax/files.js'
import { root } from '../../lab/roles/play.js'
import { filesOfRun, memoize } from '../../support/shipped-files.js'
import { tsplay } from './operator.js'

const names: string[] = []
const shipped = filesOfRun()

/** Gives each task and play a name that has none of its words, and that sounds like another action. */
const readReworded = memoize((path) => {
  const file = shipped.read(path)
  const reword = (_line: string, key: string, name: string): string => {
    if (!names.includes(name)) names.push(name)
    const number = names.indexOf(name)
    return `${key}${number % 2 ? 'delete' : 'create'} node x${number}x`
  }
  return file && { ...file, text: file.text.replace(/^( *(?:- )?name: )(["']?[A-Z][\w-]* .*)$/gm, reword) }
})

function rewordedFiles(): Files {
  const files = filesOfRun()
  const hasTasks = (path: string): boolean =>
    path.startsWith(root) && /^(?:roles\/\w+\/tasks|playbooks)\//.test(path.slice(root.length))
  return { ...files, read: (path) => (hasTasks(path) ? readReworded(path) : files.read(path)) }
}

/** Expects the same plan with other names of all tasks. */
export async function expectSamePlan(typed: string): Promise<string> {
  const planOf = async (files?: Files): Promise<string> => {
    const { code, text } = await tsplay(typed, files)
    expect(code, text).toBe(0)
    return text.slice(text.indexOf('PLAN\n'))
  }
  const [original, reworded] = [await planOf(), await planOf(rewordedFiles())]
  expect(names.length).toBeGreaterThan(200)
  // Hosts answer in any order.
  expect(reworded.split('\n').sort()).toEqual(original.split('\n').sort())
  return reworded
}
