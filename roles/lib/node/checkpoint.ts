/** The files of a node that a failed change restores. */
export interface Checkpoint {
  /** Its name on the host. */
  readonly part: string
  /** Files and directories, present or not. Empty if the change cannot be undone: an earlier checkpoint is then deleted. */
  readonly paths: readonly string[]
  /**
   * One line that identifies the working state of the node, or null if an earlier change is unfinished.
   * Only another mark replaces a checkpoint, because a killed run may have written files already.
   */
  readonly mark: string | null
}

/** The configuration of each runtime that a turn may rewrite. Docker changes only together with its cgroup driver. */
export const runtimeFiles = (distribution: string): Readonly<Record<string, string>> => ({
  containerd: '/etc/containerd/config.toml',
  crio: `/etc/crio/crio.conf.d/99-tsplay-${distribution}.conf`,
})

/**
 * Shell functions for checkpoints. `content PATH` prints a digest of a file, or of all files in a directory.
 * `digest ROOT` prints one of all paths of the checkpoint `$dir` below ROOT. `discard` deletes `$dir` in one step.
 */
export const checkpointFunctions = `# shellcheck disable=SC2317 # no script needs all of them
{
content() {
  if [ -d "$1" ]; then (cd "$1" && find . -type f -exec sha256sum {} + | sort)
  elif [ -e "$1" ]; then sha256sum <"$1"
  fi
}
digest() {
  while IFS= read -r each; do content "$1$each"; echo; done <"$dir/paths" | sha256sum
}
discard() {
  [ ! -e "$dir" ] || mv "$dir" "$dir.new"
  rm -rf "$dir.new"
}
}
`
