import { type Effects, EvaluationError, type Impurity } from './compiled.js'

/** Allows all impure calls. Used while a task is running. */
export class AllowedEffects implements Effects {
  count = 0

  constructor(readonly warn?: Effects['warn']) {}

  before(impurity: Impurity): void {
    if (impurity === 'effect') this.count++
  }
}

/** Forbids impure calls before a task runs. An expression may catch the error, so discard its result unless `count` is 0. */
export class ForbiddenEffects implements Effects {
  count = 0

  constructor(private readonly allowed?: 'volatile') {}

  before(impurity: Impurity): void {
    if (impurity === this.allowed) return
    this.count++
    throw new EvaluationError('this value can be computed only when its task runs')
  }
}
