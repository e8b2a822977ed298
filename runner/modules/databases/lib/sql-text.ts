export type Dialect = 'mysql' | 'postgresql'

/** Matches comments, strings and quoted names, except comments that begin with an exclamation mark, which MySQL executes. */
const maskedPatterns: Readonly<Record<Dialect, RegExp>> = {
  mysql: /(?:--(?=\s)|#)[^\n]*|\/\*(?!M?!).*?\*\/|'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|`[^`]*`/gs,
  postgresql:
    /--[^\n]*|\/\*(?:\/\*(?:(?!\*\/).)*\*\/|(?!\/\*).)*?\*\/|\bE'(?:[^'\\]|''|\\.)*'|'[^']*'|"[^"]*"|(?<![\w$])(\$(?:[a-z_]\w*)?\$).*?\1/gis,
}

/** Replaces comments with spaces and quoted text with `?`, preserving the length of the SQL. */
export const maskSql = (sql: string, dialect: Dialect): string =>
  sql.replace(maskedPatterns[dialect], (found) => (/^[-/#]/.test(found) ? ' ' : '?').repeat(found.length))
