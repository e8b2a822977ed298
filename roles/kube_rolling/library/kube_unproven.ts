import { defineModule, z } from 'tsplay'
import { bool, int, mustRun, path, shellScript, text } from 'tsplay/kit'
import { unprovenRecord } from 'tsplay/roles/lib/cluster/unproven.js'
import { apiName } from 'tsplay/roles/lib/kubernetes/args.js'
import { checkpointFunctions } from 'tsplay/roles/lib/node/checkpoint.js'

const args = z.strictObject({
  dir: path.describe('The directory of the checkpoints.'),
  state: z
    .enum(['begun', 'changed', 'undone', 'standby', 'crashed'])
    .describe(
      'Before the turn of the server; after it; after its rollback; once another server leads; or before the rollback of all.',
    ),
  controllers: z
    .array(z.strictObject({ name: apiName, lease: apiName.nullable() }))
    .default([])
    .describe('With `begun`: the controllers that the turn can affect.'),
  part: z
    .string()
    .regex(/^[a-z-]+$/)
    .default('node')
    .describe('With `begun`: the checkpoint of the turn.'),
  reversible: bool.default(false).describe('With `begun`: whether the turn can be undone.'),
  since: int.nullable().default(null).describe('With `changed`: the start of the new process. Default: now.'),
  error: text.default('').describe('With `crashed`: the error of the component.'),
})

// The record is a copy of the first turn's checkpoint, if it has `paths`. It adds the list `controllers`, the time `since` which
// their errors count, the digest of the files that the last turn has `left`, the flag `standby`, and the error with which they have `crashed`.
const script = shellScript(
  'kube-unproven',
  'apply',
  ['dir', 'turn', 'state', 'controllers', 'reversible', 'since', 'error'],
  `set -e
${checkpointFunctions}put() {
  printf '%s\\n' "$2" >"$1.next"
  sync -d "$1.next"
  mv -f "$1.next" "$1"
}
# Whether the saved files still lead to those before this turn. They do not if another command has changed a file in between.
is_way_back() {
  [ -e "$dir/paths" ] || return 1
  before=$(digest "$turn/root")
  [ "$before" = "$(digest "$dir/root")" ] || [ "$before" = "$(cat "$dir/left" 2>/dev/null)" ]
}
if [ ! -d "$dir" ] && [ -z "$controllers" ]; then exit 0; fi
case $state in
  begun)
    if [ ! -d "$dir" ]; then
      rm -rf "$dir.new"
      mkdir -p "$dir.new"
      chmod 700 "$dir.new"
      put "$dir.new/controllers" "$controllers"
      put "$dir.new/since" "$(date +%s)"
      mv "$dir.new" "$dir"
    elif [ -n "$controllers" ]; then
      rm -f "$dir/standby"
      put "$dir/controllers" "$(cat "$dir/controllers"; printf '%s\\n' "$controllers")"
    fi
    rm -f "$dir/crashed"
    if [ "$reversible" = false ] || { [ -d "$turn" ] && ! is_way_back; }; then
      rm -rf "$dir/paths" "$dir/left" "$dir/root"
      if [ "$reversible" = true ]; then
        mkdir -p "$turn/root"
        cp -Rp "$turn/root" "$turn/mark" "$dir/"
        find "$dir" -type f -exec sync -d {} +
        put "$dir/paths" "$(cat "$turn/paths")"
      fi
    fi
    ;;
  changed | undone)
    if [ -e "$dir/paths" ]; then
      present=$(digest '')
      if [ "$state" = undone ] && [ "$present" = "$(digest "$dir/root")" ]; then discard; exit 0; fi
      put "$dir/left" "$present"
    fi
    put "$dir/since" "\${since:-$(date +%s)}"
    ;;
  crashed) put "$dir/crashed" "$error" ;;
  standby) if [ -e "$dir/paths" ]; then : >"$dir/standby"; else discard; fi ;;
esac`,
)

export const kubeUnproven = defineModule({
  name: 'kube_unproven',
  doc: {
    summary: 'Record that the controllers of a changed server have not run yet',
    description: 'The record is the checkpoint `controllers`, which `kube_checkpoint` restores and deletes.',
    examples: ['- kube_unproven: { dir: /etc/rancher/k3s, state: changed }'],
  },
  args,
  probe: async () => ({}),
  diff: () => ({ summary: ['update the checkpoint controllers'], data: undefined }),
  async apply(host, { dir, state, controllers, part, reversible, since, error }) {
    const values = {
      dir: `${dir}/${unprovenRecord}`,
      turn: `${dir}/.tsplay-checkpoint-${part}`,
      state,
      error,
      controllers: controllers.map(({ name, lease }) => `${name} ${lease ?? '-'}`).join('\n'),
      reversible: `${reversible}`,
      since: `${since ?? ''}`,
    }
    await mustRun(host, script(values), `update ${values.dir}`)
    return {}
  },
})
