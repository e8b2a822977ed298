/** The fields of every registered result. */
export interface Status {
  readonly changed?: boolean
  readonly failed?: boolean
  readonly skipped?: boolean
  readonly unreachable?: boolean
  readonly no_answer?: boolean
  readonly msg?: string
  readonly attempts?: number
}

/** The registered result of a role's module: `ResultOf<typeof kubePlan>`. */
export type ResultOf<Module> = Status & Merged<FieldOf<Module, 'fieldTypes'>>

/** One type with the fields of all members of a union. */
export type Merged<Union> = {
  [Key in (Union extends unknown ? keyof Union : never) & string]: FieldOf<Union, Key>
}

export type FieldOf<Union, Key> = Union extends unknown
  ? Key extends keyof Union
    ? Union[Key]
    : never
  : never
