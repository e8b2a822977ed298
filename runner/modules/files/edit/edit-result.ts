import type { ResultFields } from '../../kit/module.js'
import { attributesAfter, attributesOf, umaskOf, type WantedAttributes } from '../lib/attributes.js'
import { newMode } from '../lib/mode.js'
import type { FileProbeResult } from '../lib/probe.js'

/**
 * Returns the `msg` of Ansible's editing modules, which describes text and attribute changes, or '' if nothing changes.
 * @param textChange a description such as `line added`, or '' if the text is unchanged
 */
export function editMessage(args: WantedAttributes, { file }: FileProbeResult, textChange: string): string {
  const isNew = file.kind === 'absent'
  const state = isNew ? { ...file, kind: 'file' as const, mode: newMode(false, umaskOf(args, file)) } : file
  const { phrases } = attributesAfter(attributesOf(args), state)
  // The ownership of a new file is unknown until it exists.
  const attributesDiffer = isNew ? phrases.some((phrase) => phrase.startsWith('mode')) : phrases.length > 0
  const changes =
    textChange === '' && isNew
      ? []
      : [textChange, attributesDiffer ? 'ownership, perms or SE linux context changed' : '']
  return changes.filter((text) => text !== '').join(' and ')
}

/** Adds the `backup` field of Ansible's lineinfile: the path of the backup, or '' if there is none. */
export const withBackup = (fields: ResultFields): ResultFields => ({
  ...fields,
  backup: fields.backup_file ?? '',
})
