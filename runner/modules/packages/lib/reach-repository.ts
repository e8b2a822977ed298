import { ModuleFailure, type ProbeHost, Unpredictable } from '../../kit/module.js'
import { outputText } from '../../kit/outcome.js'
import { shellScript } from '../../kit/script.js'
import { joinWords } from '../../kit/shell-words.js'
import { readSource } from './apt-sources.js'

// Download with apt-helper, because a proxy may be configured only for apt.
const script = shellScript(
  'reach-apt-repository',
  'probe',
  ['urls'],
  `LC_ALL=C
export LC_ALL
helper=/usr/lib/apt/apt-helper
[ -x "$helper" ] || exit 0
folder=$(mktemp -d) || exit 0
trap 'rm -rf -- "$folder"' EXIT
why=''
eval "set -- $urls"
for url; do
  case $url in
    file:*)
      path=\${url#file:}
      [ -e "$path" ] && exit 0
      why="E: $path is not there"
      ;;
    *)
      why=$("$helper" -o Acquire::Retries=0 -o Acquire::http::Timeout=10 -o Acquire::https::Timeout=10 \\
        download-file "$url" "$folder/answer" 2>&1) && exit 0
      ;;
  esac
done
printf '%s\\n' "$why" | sed -n 's/^E: *//p' | head -n 1`,
)

/** Returns the URLs of a repository's release files, or none if its scheme is not http, https, ftp or file. */
export function releaseFiles(repo: string): readonly string[] {
  const [uri = '', suite = ''] = readSource(repo)?.rest.split(' ') ?? []
  if (!/^(?:https?|ftp|file):/.test(uri) || suite === '') return []
  const folder = suite.endsWith('/') ? suite.replace(/^(?:\.?\/)+/, '') : `dists/${suite}/`
  return ['InRelease', 'Release'].map((name) => `${uri.replace(/\/+$/, '')}/${folder}${name}`)
}

/**
 * Checks that a new repository is reachable, because applying will fetch its package lists.
 * @throws ModuleFailure with apt's error, or Unpredictable for a trusted repository, which does not need release files
 */
export async function checkReachable(host: ProbeHost, repo: string): Promise<void> {
  const urls = releaseFiles(repo)
  if (urls.length === 0) return
  const reason = outputText((await host.query(script({ urls: joinWords(urls) }))).stdout)
  if (reason === '') return
  if (/\btrusted=yes\b/.test(readSource(repo)!.options))
    throw new Unpredictable(
      `the repository has no signed list, so it is only known after the update: ${reason}`,
    )
  throw new ModuleFailure(`could not fetch the lists of ${repo}: ${reason}`)
}
