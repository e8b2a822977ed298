/** Returns the fields of a scheduled backup's manifest up to the open `origin`. The timer's script adds those that may change. */
export const manifestHead = (fields: object, addresses: readonly string[]): string =>
  JSON.stringify({ format: 1, ...fields, origin: { inventory: '', addresses } }).slice(1, -2)
