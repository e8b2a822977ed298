import type { ResultFields } from '../../kit/module.js'
import { attributesAfter, attributesOf, type WantedAttributes } from '../lib/attributes.js'
import { newMode } from '../lib/mode.js'
import type { FileAnswer } from '../lib/probe.js'

/**
 * The `msg` of Ansible's editing modules: what was done to the text, whether owner, group or mode change, or both; '' for neither.
 * @param done such as `line added`; '' where the text stays as it is
 */
export function editMessage(args: WantedAttributes, { file }: FileAnswer, done: string): string {
  const isNew = file.kind === 'absent'
  const state = isNew ? { ...file, kind: 'file' as const, mode: newMode(false) } : file
  const { phrases } = attributesAfter(attributesOf(args), state)
  // Whose a new file will be is not known before it is there.
  const isOther = isNew ? phrases.some((phrase) => phrase.startsWith('mode')) : phrases.length > 0
  const changes =
    done === '' && isNew ? [] : [done, isOther ? 'ownership, perms or SE linux context changed' : '']
  return changes.filter((text) => text !== '').join(' and ')
}

/** `backup` of Ansible's lineinfile: where the former file is kept, '' for nowhere. */
export const withBackup = (fields: ResultFields): ResultFields => ({
  ...fields,
  backup: fields.backup_file ?? '',
})
