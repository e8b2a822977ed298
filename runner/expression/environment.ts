import { RefusedValueError } from './compiled.js'
import { markVolatile } from './variable-cache.js'

/** In a pod, this variable lists the names of the controller's environment variables. Their values are not sent. */
export const withheldName = 'TSPLAY_WITHHELD'

/** Reads an environment variable of the controller. @throws EvaluationError in a pod if the value was withheld */
export function readEnvironment(name: string): string | undefined {
  markVolatile()
  const value = process.env[name]
  if (value !== undefined || !process.env[withheldName]?.split('=').includes(name)) return value
  throw new RefusedValueError(
    `the environment variable ${name} is set on the controller, but is not sent to pods`,
    undefined,
    'pass its value with -e',
  )
}
