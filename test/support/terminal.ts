import { spawn } from 'node:child_process'
import { once } from 'node:events'

/** Returns the text that a terminal shows after this output. Long lines stay whole, so that a test can find them. */
function screenOf(output: string): string {
  const lines = ['']
  let [row, column] = [0, 0]
  for (const [text, count, code] of output.matchAll(/\u001b\[([?\d;]*)([A-Za-z])|[\r\n]|[^\u001b\r\n]+/g)) {
    const line = lines[row] ?? ''
    if (text === '\r') column = 0
    else if (text === '\n') lines[++row] ??= ''
    else if (code === 'A') row = Math.max(0, row - Number(count || 1))
    else if (code === 'B') row += Number(count || 1)
    else if (code === 'G') column = Number(count || 1) - 1
    else if (code === 'K') lines[row] = count === '2' ? '' : line.slice(0, column)
    else if (code === 'J') lines.splice(row, lines.length, line.slice(0, column))
    else if (code === undefined) {
      lines[row] = line.slice(0, column).padEnd(column) + text + line.slice(column + text.length)
      column += text.length
    }
  }
  return lines.join('\n').replace(/ +$/gm, '').trimEnd()
}

export interface TerminalOptions {
  readonly cwd: string
  readonly env: NodeJS.ProcessEnv
  /** Each question, as the end of the screen, and what to type. */
  readonly answers: readonly (readonly [RegExp, string])[]
  readonly timeoutMs: number
}

/** Runs a shell script in a terminal of 80 columns, and answers its questions. */
export async function inTerminal(
  script: string,
  { cwd, env, answers, timeoutMs }: TerminalOptions,
): Promise<{ code: number | null; screen: string }> {
  const child = spawn('script', ['-qefc', `stty cols 80 rows 50; set -e\n${script}`, '/dev/null'], {
    cwd,
    env: { SHELL: '/bin/bash', TERM: 'xterm', LANG: 'C.UTF-8', ...env },
    timeout: timeoutMs,
  })
  let output = ''
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    output += text
    if (!output.endsWith(': ')) return
    const line = screenOf(output).split('\n').at(-1)!
    const answer = answers.find(([question]) => question.test(line))
    if (answer) child.stdin.write(`${answer[1]}\r`)
  })
  const [code] = await once(child, 'close')
  return { code, screen: screenOf(output) }
}
