import { setTimeout as sleep } from 'node:timers/promises'
import { z } from 'zod'
import { defineModule, ModuleFailure } from '../kit/module.js'
import { mustRun, outputText } from '../kit/outcome.js'
import { name, nameList, seconds, text } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { isCommand, joinWords, splitShellWords } from '../kit/shell-words.js'
import { pollHost } from './reconnect.js'

const args = z.strictObject({
  reboot_timeout: seconds
    .default(600)
    .describe('Maximum time until the host is available again, in seconds.'),
  pre_reboot_delay: seconds.default(0).describe('Seconds to wait before the reboot.'),
  post_reboot_delay: seconds.default(0).describe('Seconds to wait after the reboot.'),
  connect_timeout: seconds.default(10).describe('Time limit of one connection attempt, in seconds.'),
  test_command: text.default('').describe('Shell command that must succeed before the task completes.'),
  reboot_command: text
    .refine(isCommand, 'must be the words of a command')
    .optional()
    .describe('Command that reboots the host. Default: systemctl or reboot.'),
  msg: name.default('Reboot initiated by tsplay').describe('Message for logged-in users.'),
  search_paths: nameList.default([]).describe('Directories in which the reboot command is searched first.'),
  boot_time_command: text
    .default('cat /proc/sys/kernel/random/boot_id')
    .describe('Shell command whose output differs after a reboot.'),
})

type Args = z.output<typeof args>

const bootScript = shellScript('boot-id', 'probe', ['boot'], 'eval "$boot"')

const testScript = shellScript(
  'boot-test',
  'probe',
  ['boot', 'test'],
  `(eval "$boot") || exit 1
if [ -n "$test" ]; then ( eval "$test" ) >&2 </dev/null || exit 1; fi`,
)

// The script must return before the host goes down, so a background process reboots it after at least one second.
const rebootScript = shellScript(
  'reboot-host',
  'apply',
  ['delay', 'command', 'msg', 'paths'],
  `PATH=\${paths:+$paths:}$PATH:/usr/sbin:/sbin
export PATH
if [ -z "$command" ] && ! command -v systemctl >/dev/null 2>&1 && ! command -v reboot >/dev/null 2>&1; then
  echo 'this host has neither systemctl nor reboot' >&2
  exit 1
fi
eval "set -- $command"
if [ -n "$command" ] && ! command -v "$1" >/dev/null 2>&1; then printf '%s\\n' "not a program: $1" >&2; exit 1; fi
if command -v wall >/dev/null 2>&1; then printf '%s\\n' "$msg" | wall 2>/dev/null || :; fi
go() {
  trap '' HUP
  sleep "$delay"
  if [ $# -gt 0 ]; then "$@"
  elif [ -d /run/systemd/system ]; then systemctl reboot
  else reboot
  fi
}
go "$@" </dev/null >/dev/null 2>&1 &`,
)

/** Reboots a host. */
export const reboot = defineModule({
  name: 'reboot',
  doc: {
    summary: 'Reboot the host and wait until it is available',
    description: 'The boot ID of the host shows that it has rebooted. The task always reports a change.',
    examples: [
      '- name: Reboot into the new kernel\n  reboot: { reboot_timeout: 300, test_command: systemctl is-active k3s }',
    ],
  },
  args,
  async probe(host, args: Args) {
    return outputText((await host.query(bootScript({ boot: args.boot_time_command }))).stdout)
  },
  diff: (_args, bootId) => ({ summary: ['reboot the host'], provides: ['*'], data: bootId }),
  async apply(host, args, { data: before }) {
    const start = Date.now()
    const values = {
      delay: `${Math.max(1, args.pre_reboot_delay)}`,
      command: joinWords(splitShellWords(args.reboot_command ?? '')),
      paths: args.search_paths.join(':'),
      msg: args.msg,
    }
    await mustRun(host, rebootScript(values), 'reboot the host')
    const hasRebooted = (printed: Buffer) =>
      printed.toString('utf8').trim() !== '' && outputText(printed) !== before
    const retryOptions = {
      timeout: args.reboot_timeout,
      pause: 1,
      attempt: Math.max(1, args.connect_timeout),
    }
    const result = await pollHost(
      host,
      testScript({ boot: args.boot_time_command, test: args.test_command }),
      ({ code, stdout }) => code === 0 && hasRebooted(stdout),
      retryOptions,
    ).catch((error: unknown) => {
      if (error instanceof ModuleFailure) throw new ModuleFailure(error.message, { rebooted: false })
      throw error
    })
    await sleep(args.post_reboot_delay * 1000)
    const elapsed = Math.round((Date.now() - start) / 1000)
    return { rebooted: true, elapsed, boot_id: outputText(result.stdout) }
  },
  result: (_args, boot_id) => ({ rebooted: false, elapsed: 0, boot_id }),
})
