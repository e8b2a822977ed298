import { z } from 'zod'
import { text, textList } from '../kit/schema.js'
import { defineControl } from './control.js'

/** Replaces spaces in a group name, as Ansible does. */
const groupName = (name: string) => name.replaceAll(' ', '-')

export const groupByModule = defineControl({
  name: 'group_by',
  doc: {
    summary: 'Add hosts to groups during a run',
    description: 'Later tasks and plays can use the groups. The task reports `ok`.',
    examples: [
      '- group_by: { key: "os_<%= facts.os.id %>" }',
      '- group_by: { key: "gpu_<%= vars.gpu ?? false %>", parents: [agent] }',
    ],
  },
  args: z.strictObject({
    key: text
      .refine((key) => key.trim() !== '', 'is empty')
      .describe('Name of the group. Spaces are replaced by `-`.'),
    parents: textList.default(['all']).describe('Parent groups of the group.'),
  }),
  run({ key, parents }, control) {
    const group = groupName(key)
    control.addToInventory(control.host, [group], { parents: parents.map(groupName) })
    return { fields: { add_group: group, parent_groups: parents.map(groupName) } }
  },
})
