/** An expected lab failure. The message gives the problem, its cause and the fix, and is printed without a stack trace. */
export class LabError extends Error {
  override name = 'LabError'
}
