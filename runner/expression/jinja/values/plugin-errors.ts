import { PluginError, type PluginKind } from '../../plugins.js'
import { ValueError } from './values.js'

/** Calls into Python and converts a plugin failure to a template error. */
export function inPython<T>(kind: PluginKind | 'variable', name: string, call: () => T): T {
  try {
    return call()
  } catch (error) {
    throw error instanceof PluginError
      ? new ValueError(`the ${kind} ${name} failed: ${error.message}`, error.hint)
      : error
  }
}
