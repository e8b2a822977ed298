/** The output of the script of `setup`, by section. */
export interface FactSections {
  /** The lines that are not empty. */
  all(section: string): readonly string[]
  first(section: string): string | null
}

/** A fact group of a role. `setup` gathers it with all others, in one round trip, as `facts.NAME`. */
export interface RoleFacts {
  /** POSIX sh that only reads. `say SECTION` begins a section, and `has PROGRAM` tests for a program. */
  readonly script: string
  parse(sections: FactSections): unknown
}

export const defineFacts = <F extends RoleFacts>(facts: F): F => facts
