import type { Build } from './builds.js'
import type { PeerName } from './peers.js'
import type { TestBed } from './test-bed.js'

/** The options of the command line. */
export interface Settings {
  /** The number of runs of each measurement, instead of the benchmark's own. */
  readonly runs: number | undefined
  readonly peers: readonly PeerName[]
  /** Another build that takes turns with the working tree. Its figures are printed, and not written to a page. */
  readonly baseline: Build | undefined
}

/** A benchmark. It takes measurements, verifies that the work was really done, and returns its section of the docs. */
export interface Bench {
  /** The name used on the command line and for the section in the docs. */
  readonly name: string
  /** Whether it measures the baseline too. */
  readonly compares?: true
  measure(bed: TestBed, settings: Settings): Promise<string>
}
