/** An expression node. `at` is its offset in the template. */
export type Expression = { readonly at: number } & (
  | {
      readonly kind: 'constant'
      readonly value: unknown
      readonly isFloat?: boolean
      /** In a condition, a string may itself be a template: `'{{ name }}' in text`. */
      readonly isInCondition?: boolean
    }
  | { readonly kind: 'name'; readonly name: string }
  /** A placeholder for the rendered body of a block, used as the operand of the block's filters. */
  | { readonly kind: 'piped' }
  | { readonly kind: 'attribute'; readonly object: Expression; readonly key: string }
  | { readonly kind: 'item'; readonly object: Expression; readonly key: Expression }
  | {
      readonly kind: 'slice'
      readonly object: Expression
      readonly bounds: readonly (Expression | undefined)[]
    }
  | { readonly kind: 'call'; readonly callee: Expression; readonly args: Arguments }
  | { readonly kind: 'filter'; readonly operand: Expression; readonly name: string; readonly args: Arguments }
  | { readonly kind: 'test'; readonly operand: Expression; readonly name: string; readonly args: Arguments }
  | { readonly kind: 'list'; readonly items: readonly Expression[] }
  | { readonly kind: 'mapping'; readonly entries: readonly (readonly [Expression, Expression])[] }
  | {
      readonly kind: 'binary'
      readonly operator: string
      readonly left: Expression
      readonly right: Expression
    }
  | { readonly kind: 'comparison'; readonly first: Expression; readonly rest: readonly Comparison[] }
  | { readonly kind: 'unary'; readonly operator: string; readonly operand: Expression }
  | {
      readonly kind: 'conditional'
      readonly test: Expression
      readonly yes: Expression
      readonly no: Expression | undefined
    }
)

export interface Comparison {
  readonly operator: string
  readonly right: Expression
}

export interface Arguments {
  readonly positional: readonly Expression[]
  readonly named: readonly (readonly [string, Expression])[]
  /** `*more` */
  readonly spread?: Expression | undefined
  /** `**more` */
  readonly spreadNamed?: Expression | undefined
}

export const noArguments: Arguments = { positional: [], named: [] }

export interface Parameter {
  readonly name: string
  readonly fallback: Expression | undefined
}

export interface Branch {
  /** Undefined for the `else` branch. */
  readonly test: Expression | undefined
  readonly body: readonly Statement[]
}

/** A statement node. */
export type Statement = { readonly at: number } & (
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'print'; readonly value: Expression }
  | { readonly kind: 'if'; readonly branches: readonly Branch[] }
  | {
      readonly kind: 'for'
      readonly targets: readonly string[]
      readonly items: Expression
      readonly filter: Expression | undefined
      readonly isRecursive: boolean
      readonly body: readonly Statement[]
      readonly otherwise: readonly Statement[]
    }
  | {
      readonly kind: 'set'
      readonly targets: readonly string[]
      /** `{% set space.member = … %}` */
      readonly member: string | undefined
      readonly value: Expression
    }
  | {
      readonly kind: 'set-block'
      readonly target: string
      readonly filters: Expression | undefined
      readonly body: readonly Statement[]
    }
  | {
      readonly kind: 'macro'
      readonly name: string
      readonly parameters: readonly Parameter[]
      readonly body: readonly Statement[]
    }
  | {
      readonly kind: 'call-block'
      readonly call: Expression
      readonly parameters: readonly Parameter[]
      readonly body: readonly Statement[]
    }
  | { readonly kind: 'filter-block'; readonly filters: Expression; readonly body: readonly Statement[] }
  | {
      readonly kind: 'with'
      readonly variables: readonly (readonly [string, Expression])[]
      readonly body: readonly Statement[]
    }
  | { readonly kind: 'jump'; readonly isBreak: boolean }
  | { readonly kind: 'do'; readonly value: Expression }
  | { readonly kind: 'extends'; readonly template: Expression }
  | {
      readonly kind: 'block'
      readonly name: string
      /** Whether the body sees the variables of enclosing loops. */
      readonly isScoped: boolean
      /** Whether a child template must override the block. */
      readonly isRequired: boolean
      readonly body: readonly Statement[]
    }
  | { readonly kind: 'include'; readonly template: Expression; readonly isOptional: boolean }
  | {
      readonly kind: 'import'
      readonly template: Expression
      /** `import … as name` */
      readonly as: string | undefined
      /** `from … import name as other` */
      readonly names: readonly (readonly [string, string])[]
    }
)

export type Block = Extract<Statement, { readonly kind: 'block' }>

/** Returns the statements of a template at any depth. */
export const allStatements = (statements: readonly Statement[]): Statement[] =>
  statements.flatMap((node) => [
    node,
    ...allStatements([
      ...('body' in node ? node.body : []),
      ...(node.kind === 'for' ? node.otherwise : []),
      ...(node.kind === 'if' ? node.branches.flatMap(({ body }) => body) : []),
    ]),
  ])
