/** Quotes a word for a systemd unit, and escapes `%` and `$`, which systemd would expand. */
export const unitWord = (word: string): string =>
  /^[\w./=:,-]+$/.test(word) ? word : JSON.stringify(word).replace(/[%$]/g, '$&$&')
