import { readdirSync, readFileSync } from 'node:fs'

const root = new URL('../../', import.meta.url)
const read = (path: string): string => readFileSync(new URL(path, root), 'utf8')
const transcripts = 'test/e2e/transcripts/'

export const recordedScreens = () =>
  readdirSync(new URL(transcripts, root))
    .sort()
    .map((file) => transcripts + file)
    .concat('test/real/kubeadm/transcript.txt')
    .flatMap((path) =>
      read(path)
        .split(/^\$ /m)
        .slice(1)
        .map((text) => {
          const [command = '', ...lines] = text.trimEnd().split('\n')
          const fails = /^\[exit code \d+\]$/.test(lines.at(-1) ?? '')
          return { command, fails, output: (fails ? lines.slice(0, -1) : lines).join('\n') }
        }),
    )

/** Uses the addresses, the version and the user of the manual, and leaves out the settings that only the lab needs. Columns stay aligned. */
const asInManual = (text: string, version: string): string =>
  text
    .replace(
      /198\.51\.100\.([\d[\]:]+)( {2})?/g,
      (_, hosts: string, gap = '') => `10.0.0.${hosts.replaceAll('5', '2')}${gap.repeat(3)}`,
    )
    .replace(
      /^ {2}\+ (?:\w+_config_yaml|airgap_dir|cluster_network_check|cluster_timeout_factor|k3s_mirror)\b.*\n/gm,
      '',
    )
    // The headings of those settings.
    .replace(/^(?:(?:agent|server)-\d(?:, )?)+\n(?! {2}[-+~?] )/gm, '')
    .replace(/^Done in .*\n/m, '')
    .replace(/v1\.3\d\.\d(?=\+k3s)/g, version)
    .replaceAll('debian', 'ubuntu')

/** Fills the code block after each `<!-- screen: NAME -->` with the command of a transcript that has `# screen: NAME`. */
const withScreens = (page: string, version: string): string =>
  page.replace(/(?<=<!-- screen: (\S+) -->\n```\n)[\s\S]*?(?=^```$)/gm, (_, name: string) => {
    const screen = recordedScreens().find(({ command }) => new RegExp(`# screen: ${name}( |$)`).test(command))
    if (!screen) throw new Error(`no transcript has the screen '${name}'`)
    return asInManual(`$ ${screen.command.replace(/ +#.*/, '')}\n${screen.output}\n`, version)
  })

/** A page that creates a cluster shows the version that it has chosen. */
const versionOf = (page: string): string => /--k3s-version (v[\d.]+)/.exec(page)?.[1] ?? 'v1.37.4'

export const screenPages = (): Record<string, () => string> =>
  Object.fromEntries(
    ['README.md', ...readdirSync(new URL('docs', root)).map((name) => `docs/${name}`)]
      .filter((path) => path.endsWith('.md') && read(path).includes('<!-- screen: '))
      .map((path) => [path, () => withScreens(read(path), versionOf(read(path)))]),
  )
