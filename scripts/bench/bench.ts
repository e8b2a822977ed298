import type { TestBed } from './test-bed.js'

/** A benchmark. It takes measurements, verifies that the work was really done, and returns its section of the docs. */
export interface Bench {
  /** The name used on the command line and for the section in the docs. */
  readonly name: string
  measure(bed: TestBed): Promise<string>
}
