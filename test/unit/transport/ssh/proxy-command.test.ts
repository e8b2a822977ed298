import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { text } from 'node:stream/consumers'
import { describe, expect, it } from 'vitest'
import { startProxyCommand } from '../../../../runner/transport/ssh/proxy-command.js'

describe('a ProxyCommand', () => {
  it('may print the cause after it has closed its stdout', async () => {
    const script = 'trap "echo no route >&2; exit" USR1; echo $$; exec >&-; while :; do :; done'
    const { stream, stderrText } = startProxyCommand(`sh -c '${script}'`)
    const pid = Number(await text(stream))
    if (!stream.closed) await new Promise((resolve) => stream.destroy().once('close', resolve))
    process.kill(pid, 'SIGUSR1')
    expect(await stderrText()).toBe('no route')
  })

  it.each([
    ['open', ''],
    ['closed', 'exec >&-;'],
  ])('is killed when the connection ends with its stdout %s', async (_, close) => {
    const { stream } = startProxyCommand(`sh -c 'echo $$; ${close} exec sleep 600'`)
    const [pid] = await once(stream, 'data')
    if (close && !stream.readableEnded) await once(stream, 'end')
    stream.destroy()
    await expect.poll(() => existsSync(`/proc/${Number(pid)}`), { timeout: 20_000 }).toBe(false)
  })
})
