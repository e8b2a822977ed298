import type { ProbeHost, Resource } from '../../kit/module.js'
import { outputLines } from '../../kit/outcome.js'
import { shellScript } from '../../kit/script.js'
import { expandHome, findPath } from './fragments.js'

const script = shellScript(
  'missing-paths',
  'probe',
  ['paths'],
  `${expandHome}${findPath}printf '%s\\n' "$paths" | while IFS= read -r one; do
  fs_expand "$one"
  fs_find "$fs_path" || printf 'file:%s\\n' "$fs_path"
done`,
)

/** Returns the paths that do not exist on the host. Skips the round trip if the list is empty. */
export async function missingPaths(host: ProbeHost, paths: readonly string[]): Promise<Resource[]> {
  if (paths.length === 0) return []
  return outputLines((await host.query(script({ paths: paths.join('\n') }))).stdout)
}

/** Returns the parent directory of a path if it does not exist on the host. */
export function missingParent(host: ProbeHost, path: string): Promise<Resource[]> {
  const parent = path.replace(/\/+$/, '').replace(/\/[^/]*$/, '')
  return missingPaths(host, parent === '' || parent === '~' || parent === path ? [] : [parent])
}
