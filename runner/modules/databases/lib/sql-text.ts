export type Dialect = 'mysql' | 'postgresql'

/** Comments, strings and quoted names. MySQL executes comments that begin with an exclamation mark. */
const opaque: Readonly<Record<Dialect, RegExp>> = {
  mysql: /(?:--(?=\s)|#)[^\n]*|\/\*(?!M?!).*?\*\/|'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|`[^`]*`/gs,
  postgresql:
    /--[^\n]*|\/\*(?:\/\*(?:(?!\*\/).)*\*\/|(?!\/\*).)*?\*\/|\bE'(?:[^'\\]|''|\\.)*'|'[^']*'|"[^"]*"|(?<![\w$])(\$(?:[a-z_]\w*)?\$).*?\1/gis,
}

/** SQL of the same length in which only keywords, plain names and punctuation remain: comments become spaces, and quoted text `?`. */
export const maskSql = (sql: string, dialect: Dialect): string =>
  sql.replace(opaque[dialect], (found) => (/^[-/#]/.test(found) ? ' ' : '?').repeat(found.length))
