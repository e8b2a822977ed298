import { defineModule, z } from 'tsplay'
import { command, int, path, text } from 'tsplay/kit'
import { commandOf, k3sWords } from 'tsplay/roles/lib/k3s/command-line.js'

const args = z.strictObject({
  argv: z
    .array(text)
    .min(1)
    .refine((words) => commandOf(words) !== undefined, 'does not begin with a k3s command')
    .describe('The k3s command and its flags, as a list: `[etcd-snapshot, save, --name, before]`.'),
  installation: z
    .strictObject({
      binary: path.default('/usr/local/bin/k3s').describe('Path of the program.'),
      data_dir: path.default('/var/lib/rancher/k3s').describe('`data-dir`'),
      port: int.default(6443).describe('`https-listen-port`'),
    })
    .prefault({})
    .describe('The k3s installation of this host.'),
})

type Args = z.output<typeof args>

/** Converts the arguments to those of the `command` module. */
const asCommand = ({ argv, installation: { binary, data_dir, port } }: Args) => ({
  argv: k3sWords({ binary, dataDir: data_dir, port }, argv),
  stdin_add_newline: true,
  strip_empty_ends: true,
  expand_argument_vars: false,
})

export const k3sCommand = defineModule({
  name: 'k3s_command',
  doc: {
    summary: 'Run a k3s command with the data directory and port of this host',
    description:
      'Most k3s commands do not read the configuration of k3s. This module adds `--data-dir` and the address of the server if they ' +
      'differ from the defaults. `etcd-snapshot save` stores the snapshot on the host, uncompressed. Returns the same as `command`.',
    examples: [
      '- name: Take a snapshot of etcd\n  k3s_command: { argv: [etcd-snapshot, save, --name, before-upgrade] }',
      '- name: Get the encryption status of Secrets\n  k3s_command: { argv: [secrets-encrypt, status], installation: { data_dir: /data/k3s } }\n  changed_when: false',
    ],
  },
  args,
  canOverlap: true,
  probe: async (_host, _args: Args) => ({}),
  diff: (args, state) => command.diff(asCommand(args), state),
  apply: (host, args, change) => command.apply(host, asCommand(args), change),
  result: (args, state) => command.result!(asCommand(args), state),
})
