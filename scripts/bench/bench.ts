import type { TestBed } from './test-bed.js'

/** A benchmark. It takes measurements, verifies that the work was really done, and returns its section of the docs. */
export interface Bench {
  /** The name used on the command line and for the section in the docs. */
  readonly name: string
  /** The measurement, which runs either on the hosts of a dedicated lab or on the controller alone. */
  readonly run:
    | { readonly on: 'lab'; measure(bed: TestBed): Promise<string> }
    | { readonly on: 'controller'; measure(): Promise<string> }
}
