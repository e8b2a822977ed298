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
