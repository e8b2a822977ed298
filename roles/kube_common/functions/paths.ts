import { homedir } from 'node:os'
import { resolve } from 'node:path'
import { pure } from 'tsplay'
import { existsSync, markVolatile } from 'tsplay/kit'

/** Makes a controller path absolute, because the file modules reject relative paths. */
export const kubeControllerPath = pure((path: string, base: string = '.') =>
  resolve(base, path.replace(/^~(?=\/|$)/, homedir())),
)

/** A pod cannot tell whether a file exists that it was not sent. */
function mayExist(path: string): boolean {
  try {
    return existsSync(path)
  } catch {
    return true
  }
}

const isRelative = (path: string): boolean => !/^(\/|~(\/|$))/.test(path)

/** Returns the first path that exists, or `fallback`. A task may still create a missing file, so that result is not cached. */
function firstExisting(paths: readonly string[], fallback: string): string {
  const found = paths.find(mayExist)
  if (found === undefined) markVolatile()
  return found ?? fallback
}

/** Finds a file or directory of the inventory: beside the playbook, and otherwise beside the inventory. */
export const kubeInventoryPath = pure((path: string, playbookDir: string, inventoryDir: string = '.') => {
  if (!isRelative(path)) return kubeControllerPath(path)
  const beside = resolve(inventoryDir, path)
  return firstExisting([resolve(playbookDir, path), beside], beside)
})

/** Finds the file of an option: in the current directory, and otherwise beside the inventory. */
export const kubeOptionPath = pure((path: string, inventoryDir: string = '.') =>
  isRelative(path)
    ? firstExisting([resolve(path), resolve(inventoryDir, path)], resolve(path))
    : kubeControllerPath(path),
)

/** Returns `src` for `copy`: unchanged if the module finds the file, and otherwise beside the inventory. */
export const kubeCopySource = pure(
  (path: string, searchPath: readonly string[], inventoryDir: string = '.') => {
    if (!isRelative(path)) return path
    const beside = resolve(inventoryDir, path)
    const searched = searchPath.flatMap((dir) => [resolve(dir, 'files', path), resolve(dir, path)])
    return searched.includes(firstExisting([...searched, beside], beside)) ? path : beside
  },
)
