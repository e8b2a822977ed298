import { z } from 'zod'
import { bool } from '../../modules/kit/schema.js'
import { metaActions } from '../plays.js'

const file = z.string().describe('File with tasks, relative to this file or to `tasks/` of the role.')
const apply = z
  .record(z.string(), z.unknown())
  .optional()
  .describe('Keywords for the included tasks, such as `tags` or `become`.')
const part = (folder: string) =>
  z.string().optional().describe(`File in \`${folder}/\` of the role to use instead of \`main\`.`)

const role = {
  name: z.string().describe('Name of the role.'),
  tasks_from: part('tasks'),
  vars_from: part('vars'),
  defaults_from: part('defaults'),
  handlers_from: part('handlers'),
  public: bool
    .optional()
    .describe('Make the variables and defaults of the role available to later tasks of the play.'),
  allow_duplicates: bool.default(true).describe('Run the role again on hosts that have already run it.'),
  rolespec_validate: bool
    .default(true)
    .describe('Validate the variables against the argument spec of the role.'),
}

const dynamicNote =
  'Included during the run, so the name may contain templates. `when` and `loop` apply to the include itself.'
const staticNote =
  'Imported before the run, so the name must be fixed. `when` and `tags` apply to each imported task.'

/** The documentation of a directive, for `tsplay doc` and the manual. The planner handles directives itself. */
export interface Directive {
  readonly name: string
  readonly doc: {
    readonly summary: string
    readonly description?: string
    readonly examples: readonly string[]
  }
  readonly args: z.ZodType
  readonly freeForm?: string
}

const metaDocs: Readonly<Record<(typeof metaActions)[number], string>> = {
  flush_handlers: 'run notified handlers now',
  noop: 'do nothing',
  end_host: 'end the play for this host',
  end_role: 'end the role for this host',
  end_batch: 'end the play for the hosts of this batch',
  end_play: 'end the play for all hosts',
  refresh_inventory: 'read the inventory again',
  clear_facts: 'remove the gathered facts of this host',
  clear_host_errors: 'include failed and unreachable hosts again',
  reset_connection: 'close the connection; the next task opens a new one',
}

/** All directives. */
export const directiveDocs: readonly Directive[] = [
  {
    name: 'import_playbook',
    doc: {
      summary: 'Import the plays of another playbook',
      description: 'Used instead of a play. `vars`, `tags` and `when` apply to all imported plays.',
      examples: ['- import_playbook: cluster.yaml\n  when: facts.os.family === "debian"'],
    },
    args: z.object({ free_form: z.string().describe('Path of the playbook, relative to this one.') }),
  },
  {
    name: 'import_role',
    doc: {
      summary: 'Import the tasks of a role',
      description: staticNote,
      examples: ['- import_role: { name: ntp }'],
    },
    args: z.object(role),
  },
  {
    name: 'import_tasks',
    doc: {
      summary: 'Import tasks from a file',
      description: staticNote,
      examples: ['- import_tasks: ufw.yaml'],
    },
    args: z.object({ file }),
    freeForm: 'file',
  },
  {
    name: 'include_role',
    doc: {
      summary: 'Include a role dynamically',
      description: dynamicNote,
      examples: ['- include_role: { name: "<%= item %>" }\n  loop: [ntp, ufw]'],
    },
    args: z.object({ ...role, apply }),
  },
  {
    name: 'include_tasks',
    doc: {
      summary: 'Include tasks from a file dynamically',
      description: dynamicNote,
      examples: ['- include_tasks: <%= facts.os.family %>.yaml'],
    },
    args: z.object({ file, apply }),
    freeForm: 'file',
  },
  {
    name: 'meta',
    doc: {
      summary: 'Control the run',
      description:
        'Supports `name`, `when`, `tags` and `vars`. ' +
        `${metaActions.map((action) => `\`${action}\`: ${metaDocs[action]}.`).join(' ')}`,
      examples: ['- meta: flush_handlers', '- meta: end_host\n  when: facts.cgroup.version !== 2'],
    },
    args: z.object({ free_form: z.enum(metaActions).describe('The action.') }),
  },
]
