import { z } from 'zod'
import { deletion } from '../../changes.js'
import { defineModule, ModuleFailure } from '../kit/module.js'
import { jobFields, jobIdRule, queryJob, removeJob } from './async/job.js'

const args = z.strictObject({
  jid: z
    .string()
    .regex(jobIdRule, 'must be the ansible_job_id of a task')
    .describe('Job ID: `ansible_job_id` in the result of the task that started the job.'),
  mode: z
    .enum(['status', 'cleanup'])
    .default('status')
    .describe('`cleanup` removes the files of the job from the host.'),
})

type Args = z.output<typeof args>

/** Queries a job that was started with `async` and `poll: 0`. */
export const asyncStatus = defineModule({
  name: 'async_status',
  doc: {
    summary: 'Get the status of an asynchronous task',
    description:
      'For tasks that were started with `async` and `poll: 0`. Run it as the same user: the state of jobs is in ' +
      '`~/.tsplay_async`, or in /var/tmp if the home is not writable. The task fails if the job failed or ' +
      'exceeded its time limit. It never reports a change.',
    examples: [
      `- name: Wait for the task
  async_status: { jid: <%= long.ansible_job_id %> }
  register: job
  until: job.finished
  retries: 60
  delay: 5`,
    ],
  },
  args,
  probe: (host, { jid }: Args) => queryJob(host, jid),
  diff({ jid, mode }, report) {
    if (mode === 'status') return undefined
    if (report.state === 'absent') return undefined
    if (report.state === 'running')
      throw new ModuleFailure(`the job ${jid} is still running`, {}, 'wait for it first: until: job.finished')
    return { summary: [deletion(report.folder)], data: undefined }
  },
  async apply(host, { jid }) {
    await removeJob(host, jid)
    return { erased: true }
  },
  result: ({ jid, mode }, report) => (mode === 'status' ? jobFields(jid, report) : { ansible_job_id: jid }),
})
