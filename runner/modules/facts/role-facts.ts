/** The output of the `setup` script, by section. */
export interface FactSections {
  /** Returns the non-empty lines of a section. */
  all(section: string): readonly string[]
  first(section: string): string | null
}

/** A fact group defined by a role. `setup` gathers it in the same round trip as the others and exposes it as `facts.NAME`. */
export interface RoleFacts {
  /** A read-only POSIX shell script. `say SECTION` starts a section, and `has PROGRAM` tests whether a program is installed. */
  readonly script: string
  parse(sections: FactSections): unknown
}

export const defineFacts = <F extends RoleFacts>(facts: F): F => facts
