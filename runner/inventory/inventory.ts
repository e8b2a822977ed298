import type { Report } from '../errors.js'
import type { Span } from '../source.js'
import type { Layer, Variable } from '../vars/layers.js'

export interface InventoryHost {
  readonly name: string
  /** The groups that list the host directly. */
  readonly groups: ReadonlySet<string>
  /** Variables from inventory files. */
  readonly vars: ReadonlyMap<string, Variable>
}

export interface Group {
  readonly name: string
  readonly parents: ReadonlySet<string>
  readonly children: ReadonlySet<string>
  /** The hosts that the group lists directly, in file order. */
  readonly hosts: ReadonlySet<string>
  /** The length of the longest path from `all`, which has depth 0. */
  readonly depth: number
  /** The `ansible_group_priority`. Among groups of the same depth, the higher one wins. */
  readonly priority: number
  /** Its first mention in a file. */
  readonly span?: Span | undefined
  readonly vars: ReadonlyMap<string, Variable>
}

/** A host or group membership that `add_host` or `group_by` adds at run time. */
export interface Addition {
  readonly host: string
  readonly groups: readonly string[]
  /** The parents to add the groups to. If empty, new groups go under `all`. */
  readonly parents: readonly string[]
  readonly vars: ReadonlyMap<string, unknown>
}

/** All hosts and groups, with their variables. */
export interface Inventory {
  readonly hosts: ReadonlyMap<string, InventoryHost>
  readonly groups: ReadonlyMap<string, Group>
  /** The directory of the first inventory file, or the working directory if there is none. */
  readonly dir: string
  /** Returns the file or program that first defined a host, or undefined for a host from an inline list. */
  fileOf(host: string): string | undefined
  /** Returns the hosts of a group and its descendants, in file order. */
  hostsOf(group: string): readonly string[]
  /** Returns the sorted names of a host's groups, without `all`. */
  groupNames(host: string): readonly string[]
  /** Returns a host's variable layers in Ansible's precedence order. Works for `localhost` even if no file lists it. */
  layersFor(host: string): readonly Layer[]
  /** Returns a group's own variables, from inventory files and `group_vars`. */
  groupLayers(group: string): readonly Layer[]
}

/** An inventory that can change during a run. */
export interface LoadedInventory extends Inventory {
  /** Returns an extended inventory that replaces this one. Errors in the `group_vars` of new groups are reported. */
  grown(additions: readonly Addition[], report: Report): LoadedInventory
  /** Returns an inventory that has also read the `group_vars` and `host_vars` of further playbooks. */
  withPlaybookDirs(dirs: readonly string[]): LoadedInventory
  /** Returns the inventory with the variables of these directories, in place of those of the first playbook. */
  beside(dirs: readonly string[] | 'all' | undefined): Inventory
  /** Reloads all sources, and runs inventory programs again. */
  reread(report: Report): LoadedInventory
}

/** The names of the controller. A pattern can use them even if no inventory lists them. */
export { localNames } from '../transport/transport.js'
