import { defineModule, z } from 'tsplay'
import { mustRun, outputLines, path, shellScript, text } from 'tsplay/kit'
import { checkpointFunctions } from 'tsplay/roles/lib/node/checkpoint.js'

const line = text.refine((value) => !value.includes('\n'), 'must be one line')

const args = z.strictObject({
  dir: path.describe('The directory of the checkpoints.'),
  part: z
    .string()
    .regex(/^[a-z-]+$/)
    .describe('The name of the checkpoint.'),
  state: z.enum(['saved', 'restored', 'absent']).default('saved'),
  paths: z
    .array(line)
    .default([])
    .describe('The files and directories to save. Without any, `saved` deletes the checkpoint.'),
  mark: line
    .nullable()
    .default(null)
    .describe('Identifies the working state. An earlier checkpoint stays if this is its mark, or null.'),
})

// A checkpoint is complete once it has its name. It has the list `paths`, the `mark`, and the existing paths below `root`.
const script = shellScript(
  'kube-checkpoint',
  'apply',
  ['dir', 'state', 'paths', 'mark'],
  `set -e
${checkpointFunctions}rm -rf "$dir.new"
case $state in
  absent) discard ;;
  saved)
    if [ "$(cat "$dir/mark" 2>/dev/null)" = "$mark" ]; then exit 0; fi
    discard
    mkdir -p "$dir.new"
    chmod 700 "$dir.new"
    printf '%s\\n' "$paths" >"$dir.new/paths"
    printf '%s\\n' "$mark" >"$dir.new/mark"
    while IFS= read -r each; do
      [ -e "$each" ] || continue
      mkdir -p "$dir.new/root\${each%/*}"
      cp -RpL "$each" "$dir.new/root$each"
    done <"$dir.new/paths"
    find "$dir.new" -type f -exec sync -d {} +
    mv "$dir.new" "$dir"
    ;;
  restored)
    [ -d "$dir" ] || exit 0
    cat "$dir/mark"
    while IFS= read -r each; do
      saved=$dir/root$each
      [ "$(content "$saved")" != "$(content "$each")" ] || continue
      echo "$each"
      if [ ! -e "$saved" ]; then rm -rf "$each"; continue; fi
      mkdir -p "\${each%/*}"
      target=$(readlink -f "$each")
      # The kubelet ignores a manifest whose name begins with a dot.
      next=\${target%/*}/.tsplay.restored
      rm -rf "$next"
      cp -Rp "$saved" "$next"
      # systemd reloads a unit only if it is newer.
      touch "$next"
      [ ! -d "$target" ] || rm -rf "$target"
      mv -f "$next" "$target"
    done <"$dir/paths"
    ;;
esac`,
)

export const kubeCheckpoint = defineModule({
  name: 'kube_checkpoint',
  doc: {
    summary: 'Save the files of a working node, or restore them after a failed change',
    description:
      '`restored` returns the `mark` of the checkpoint, or null without one, and the `paths` that differed from it.',
    examples: [
      '- kube_checkpoint: { dir: /etc/rancher/k3s, part: node, paths: [/etc/rancher/k3s/config.yaml], mark: first }',
    ],
  },
  args,
  probe: async () => ({}),
  diff({ state, paths, mark, part }) {
    const wanted = state === 'saved' && paths.length === 0 ? 'absent' : state
    const verb = { saved: 'save', restored: 'restore', absent: 'delete' }[wanted]
    return wanted === 'saved' && mark === null
      ? undefined
      : { summary: [`${verb} the checkpoint ${part}`], data: wanted }
  },
  async apply(host, { dir, part, paths, mark }, { data: state }) {
    const values = {
      dir: `${dir}/.tsplay-checkpoint-${part}`,
      state,
      paths: paths.join('\n'),
      mark: mark ?? '',
    }
    const [found = null, ...restored] = outputLines(
      (await mustRun(host, script(values), `update ${values.dir}`)).stdout,
    )
    return state === 'restored' ? { mark: found, paths: restored } : {}
  },
})
