import { readFileSync, rmSync, statSync } from 'node:fs'
import { LabError } from './errors.js'
import { run, runOrThrow, waitFor } from './run.js'

/** Parses /proc/self/mountinfo (proc(5): field 5, octal escapes) for mount points at or below `dir`, deepest first. */
export const mountsUnder = (mountinfo: string, dir: string): string[] =>
  mountinfo
    .split('\n')
    .map((line) =>
      (line.split(' ')[4] ?? '').replace(/\\([0-7]{3})/g, (_, octal) =>
        String.fromCharCode(parseInt(octal, 8)),
      ),
    )
    .filter((point) => point === dir || point.startsWith(`${dir}/`))
    .reverse()

/** The mount points at or below `dir`, deepest first. */
export const currentMounts = (dir: string): string[] =>
  mountsUnder(readFileSync('/proc/self/mountinfo', 'utf8'), dir)

/** Mounts a host's overlay on top of its image, so that all writes go to `upper`. */
export const mountOverlay = async (
  lower: string,
  layers: { upper: string; work: string; merged: string },
): Promise<void> => {
  const { upper, work, merged } = layers
  const options = `lowerdir=${lower},upperdir=${upper},workdir=${work}`
  await runOrThrow('mount', ['-t', 'overlay', 'tsplay-lab', '-o', options, merged])
}

/** Unmounts everything at or below `dir`. @throws LabError if a mount remains. */
export const unmountUnder = async (dir: string): Promise<void> => {
  const tryUnmountAll = async (): Promise<boolean> => {
    for (const point of currentMounts(dir)) await run('umount', [point])
    return currentMounts(dir).length === 0
  }
  if (await waitFor(tryUnmountAll, 10_000, 100)) return
  throw new LabError(`${currentMounts(dir)[0]} cannot be unmounted: \`fuser -vm\` tells who uses it`)
}

/** Deletes directories without crossing mount points. Everything below them is unmounted first. */
export const removeTree = async (...dirs: string[]): Promise<void> => {
  for (const dir of dirs) await unmountUnder(dir)
  await runOrThrow('rm', ['-rf', '--one-file-system', '--', ...dirs], { timeoutMs: 120_000 })
}

/** Removes the lock and the propagation directory that a killed systemd-nspawn leaves in /run. */
export const removeNspawnTraces = (machine: string, merged: string): void => {
  const { dev, ino } = statSync(merged, { throwIfNoEntry: false }) ?? { dev: 0, ino: 0 }
  rmSync(`/run/systemd/nspawn/locks/inode-${dev}:${ino}`, { force: true })
  rmSync(`/run/systemd/nspawn/propagate/${machine}`, { recursive: true, force: true })
}
