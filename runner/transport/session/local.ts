import { type ChildProcess, spawn } from 'node:child_process'
import { bsdEnvironment } from './bsd-tools.js'
import type { Channel, ChannelEnd, Remote } from './channel.js'

/** The number of hosts whose tasks can run on the controller concurrently. */
const maxShells = 100

/** Runs programs on the controller. Each child gets a new session, so Ctrl-C in the terminal does not reach it. */
export function localRemote(shell = '/bin/sh'): Remote {
  const children = new Set<ChildProcess>()
  return {
    exec: async (command) => {
      const env = { ...process.env, ...(await bsdEnvironment()) }
      const child = spawn(shell, ['-c', command], { env, detached: true, stdio: ['pipe', 'pipe', 'pipe'] })
      children.add(child)
      const channel = childChannel(child)
      void channel.ended.then(() => children.delete(child))
      return channel
    },
    lostReason: () => undefined,
    maxShells: maxShells,
    close: async () => {
      for (const child of children) {
        closeStreams(child)
        // A child that is still running must not keep this process alive.
        child.unref()
      }
    },
  }
}

type PipedChild = ReturnType<typeof spawn> & {
  stdin: NonNullable<ChildProcess['stdin']>
  stdout: NonNullable<ChildProcess['stdout']>
  stderr: NonNullable<ChildProcess['stderr']>
}

/** Wraps a child process in a `Channel`. */
export function childChannel(child: ChildProcess): Channel {
  const { stdin, stdout, stderr } = child as PipedChild
  const ended = new Promise<ChannelEnd>((resolve) => {
    child.once('close', (code, signal) => resolve({ code, signal }))
    child.once('error', () => resolve({ code: 127, signal: null }))
    // A background process may keep the streams open after the program has exited. A slow reader still gets all output.
    child.once('exit', () => {
      const timer = setTimeout(
        () => (stdout.isPaused() && !stdout.destroyed ? timer.refresh() : closeStreams(child)),
        1000,
      ).unref()
    })
  })
  return {
    stdin,
    stdout,
    stderr,
    ended,
    close: () => closeStreams(child),
    signal: (name) => killGroup(child, name),
  }
}

/** Closes stdin last. Otherwise an upload would mistake EOF for the end of a complete file, as its stdout is still open. */
function closeStreams(child: ChildProcess): void {
  child.stdout?.destroy()
  child.stderr?.destroy()
  child.stdin?.destroy()
}

function killGroup(child: ChildProcess, name: 'KILL'): void {
  if (child.pid === undefined || child.exitCode !== null) return
  try {
    process.kill(-child.pid, `SIG${name}`)
  } catch {
    // The process has already exited.
  }
}
