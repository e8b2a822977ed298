import { readdirSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { readAnsibleSettings } from '../../app/options/ansible-settings.js'
import { journalFolder } from '../../app/options/journal-folder.js'
import { type OptionRow, optionTable } from '../../app/options/option-table.js'
import { usage } from '../../errors.js'
import { type ExitCode, exitCodes } from '../../exit-codes.js'
import { loadInventory } from '../../inventory/index.js'
import { filesBelow } from '../../inventory/vars-files.js'
import { findProjectCode } from '../../library/find.js'
import { shippedLibrary } from '../../library/load.js'
import { documentedVariables } from '../../library/role-options.js'
import { shippedFolder } from '../../library/shipped-folder.js'
import { actionNames } from '../../playbook/read/action-names.js'
import { journalRuns } from '../../report/journal-files.js'
import { schemaNames } from '../../schema/index.js'
import { diskFiles } from '../../syntax/files.js'
import type { Node } from '../../syntax/node.js'
import { parseYaml } from '../../syntax/yaml.js'
import { becomeMethods } from '../../transport/transport.js'
import { namesOnly } from '../../vars/load.js'
import { firstOperand } from '../arguments.js'
import { commandOptions } from '../command-options.js'
import { commandTable } from '../command-table.js'
import { defaultInventory } from '../default-inventory.js'
import { docTopics } from '../doc-topics.js'
import { argumentOf, flagRows } from '../flags/table.js'
import { type PlaybookCommand, playbookCommand, playbookCommands } from '../playbook-commands.js'
import { findHeader, playbookFlags, shippedPlaybooks } from '../playbook-docs.js'
import { adhocTable } from './adhoc.js'
import { initTable } from './init.js'
import type { CommandContext } from './options.js'

/** Each script calls `tsplay completion --for WORDS`, which completes the last word and prints one candidate per line. */
const scripts = {
  bash: `_tsplay() {
  local line
  COMPREPLY=()
  while IFS= read -r line; do
    COMPREPLY+=("\${line%%$'\\t'*}")
  done < <(tsplay completion --for "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
  [[ \${COMPREPLY[*]} != *= ]] || compopt -o nospace 2>/dev/null
}
complete -o bashdefault -o default -F _tsplay tsplay
`,
  zsh: `#compdef tsplay
_tsplay() {
  local -a found
  found=("\${(@f)$(tsplay completion --for "\${(@)words[2,CURRENT]}" 2>/dev/null)}")
  found=("\${(@)found//:/\\\\:}")
  found=("\${(@)found/$'\\t'/:}")
  if [[ -n "$found[1]" ]]; then _describe tsplay found; else _files; fi
}
compdef _tsplay tsplay
`,
  fish: `function __tsplay_words
  set -l words (commandline -opc) (commandline -ct)
  set -l found (tsplay completion --for $words[2..-1] 2>/dev/null)
  if test (count $found) -gt 0
    printf '%s\\n' $found
  else
    __fish_complete_path (commandline -ct)
  end
end
complete -c tsplay -f -a '(__tsplay_words)'
`,
}

const page = `Usage: tsplay completion bash | zsh | fish

Print a completion script for your shell. To load it at every start:

  echo 'source <(tsplay completion bash)' >> ~/.bashrc
  echo 'source <(tsplay completion zsh)' >> ~/.zshrc      # after compinit
  tsplay completion fish > ~/.config/fish/completions/tsplay.fish
`

/** Implements `tsplay completion SHELL`. @throws InputError for an unknown shell */
export function completionCommand(argv: readonly string[], context: CommandContext): ExitCode {
  const [shell, ...words] = argv
  if (shell === '--for') {
    const found = candidates(words, context)
    context.stdout.write(found.map(([word, meaning]) => `${word}${meaning ? `\t${meaning}` : ''}\n`).join(''))
    return exitCodes.ok
  }
  if (shell === undefined || shell === '--help' || shell === '-h') {
    context.stdout.write(page)
    return shell === undefined ? exitCodes.badInput : exitCodes.ok
  }
  if (!Object.hasOwn(scripts, shell)) throw usage(`no completion for ${shell}`, 'use bash, zsh or fish')
  context.stdout.write(scripts[shell as keyof typeof scripts])
  return exitCodes.ok
}

type Candidate = readonly [word: string, meaning?: string | undefined]

const optionTables = new Map<string | undefined, Readonly<Record<string, OptionRow>>>([
  ...Object.entries(commandOptions),
  ['unlock', { ...optionTable, ...commandOptions.unlock }],
  ['adhoc', adhocTable],
  ['init', initTable],
])

const commandIn = (words: readonly string[]): PlaybookCommand | undefined =>
  playbookCommand(firstOperand(words.slice(0, -1), adhocTable)?.operand ?? '')

/** Returns the completions for the last word. An empty list makes the shell complete file names. */
export function candidates(typedWords: readonly string[], context: CommandContext): Candidate[] {
  // bash passes `=` as a separate word.
  const words = typedWords.filter((word) => word !== '=')
  const current = words.at(-1) ?? ''
  const table = optionTables.get(words[0]) ?? runTable(words, context)
  const [, prefix = '', partialWord = current] = /^(--[\w-]+=)(.*)$/s.exec(current) ?? []
  const option = findOption(prefix ? prefix.slice(0, -1) : words.at(-2), table)
  const found = option
    ? (declaredValues(table[option], words, context) ?? valuesOf(option, words, context))
    : current.startsWith('-')
      ? Object.entries(table).map(([name, { help }]): Candidate => [`--${name}`, help])
      : operands(words, context)
  // In a comma-separated list, complete only the last item.
  const isList = option && (option === 'limit' || table[option]?.value?.match(/^(?:TAG|HOST|NAME)S$/))
  const list = isList ? (/^.*,/.exec(partialWord)?.[0] ?? '') : ''
  const rest = partialWord.slice(list.length)
  return found
    .filter(([word]) => word.startsWith(rest))
    .map(([word, meaning]) => [`${prefix}${list}${word}`, meaning] as const)
}

/** Returns the options of a run, after those of its command or playbooks. */
function runTable(words: readonly string[], { cwd }: CommandContext): Record<string, OptionRow> {
  const flags = orEmpty(() => namedPlaybooks(words).flatMap((name) => [...playbookFlags(name, cwd)]))
  const own = { ...flagRows(new Map(flags)), ...commandIn(words)?.options }
  return { ...own, ...optionTable, ...own }
}

/** The names of the inventory that each placeholder stands for. */
const inventoryKinds: Readonly<Record<string, readonly string[]>> = {
  GROUP: ['group'],
  HOST: ['host'],
  NODE: ['host'],
  HOSTS: ['host', 'group'],
}

function declaredValues(
  row: { readonly choices?: readonly string[] | undefined; readonly value?: string | undefined } | undefined,
  words: readonly string[],
  context: CommandContext,
): Candidate[] | undefined {
  const kinds = inventoryKinds[row?.value ?? '']
  if (kinds) return hosts(words, context).filter(([, kind]) => kinds.includes(kind!))
  return row?.choices?.map((word) => [word])
}

/** Returns the name of the option in `word`, if that option takes a value. */
function findOption(
  word: string | undefined,
  table: Readonly<Record<string, OptionRow>>,
): string | undefined {
  if (!word?.startsWith('-')) return undefined
  const name = word.startsWith('--')
    ? word.slice(2)
    : Object.keys(table).find((each) => table[each]!.short === word.at(-1))
  return name !== undefined && table[name]?.type === 'string' ? name : undefined
}

const choices: Readonly<Record<string, readonly string[]>> = {
  output: ['auto', 'tty', 'plain', 'jsonl'],
  connection: ['ssh', 'local'],
  'host-key-checking': ['strict', 'accept-new', 'off'],
  'become-method': becomeMethods,
  report: ['html=', 'junit=', 'trace='],
}

/** Lists the module names. Completion must not run project code, so project modules are identified by file name. */
function moduleNames({ cwd }: CommandContext): readonly string[] {
  const files = diskFiles()
  const projectCode = findProjectCode({ cwd, files }, shippedFolder('roles', files))
  const names = projectCode.flatMap(({ kind, name }) => (kind === 'library' ? name : []))
  return [...new Set([...actionNames(shippedLibrary()).names, ...names])]
}

function valuesOf(option: string, words: readonly string[], context: CommandContext): Candidate[] {
  if (option === 'limit') return [...hosts(words, context), ['@failed', 'hosts that failed last']]
  if (option === 'tags' || option === 'skip-tags') return tags(words, context)
  if (option === 'extra-vars') return playbookOptions(words, context)
  if (option === 'module-name') return moduleNames(context).map((name) => [name] as const)
  return (choices[option] ?? []).map((word) => [word] as const)
}

function operands(words: readonly string[], context: CommandContext): Candidate[] {
  const [command] = words
  if (words.length <= 1)
    return [
      ...playbookCommands(),
      ...Object.entries(commandTable).map(([name, [, meaning]]): Candidate => [name, meaning]),
      ['help', 'show the options of a command'],
      ['version', 'print the version'],
      // A shipped playbook would make the name of its command ambiguous.
      ...(command?.includes('.') ? playbooks(context.cwd) : localPlaybooks(context.cwd)),
    ]
  const list = (names: readonly string[]) => names.map((name) => [name] as const)
  if (command === 'adhoc' || command === 'unlock' || command === 'explain') return hosts(words, context)
  if (command === 'help') return [...playbookCommands(), ...list([...Object.keys(commandTable), 'options'])]
  if (command === 'doc') return [...shippedPlaybooks(), ...list(docNames(context))]
  if (command === 'schema') return list(schemaNames)
  if (command === 'completion') return list(Object.keys(scripts))
  if (command === 'vault') return words.length === 2 ? list(commandTable.vault[0].split(' | ')) : []
  if (command === 'journal') return list(journalRuns(journalFolder() ?? ''))
  const flags = commandIn(words)?.flags
  if (flags) return declaredValues(argumentOf(flags), words, context) ?? []
  return Object.hasOwn(commandTable, command!) ? [] : playbooks(context.cwd)
}

/** Lists the playbooks that a run would find: in the current directory, in ./playbooks, and the shipped ones. */
const playbooks = (cwd: string): Candidate[] => [...new Map([...shippedPlaybooks(), ...localPlaybooks(cwd)])]

function localPlaybooks(cwd: string): (readonly [string, string])[] {
  const namesIn = (folder: string): string[] => {
    try {
      return readdirSync(folder).filter((name) => /\.ya?ml$/.test(name))
    } catch {
      return []
    }
  }
  return [...new Set([...namesIn(cwd), ...namesIn(join(cwd, 'playbooks'))])].map(
    (name) => [name, 'playbook'] as const,
  )
}

/** Lists the options declared by the playbooks on the command line. */
const playbookOptions = (words: readonly string[], { cwd }: CommandContext): Candidate[] =>
  orEmpty(() =>
    namedPlaybooks(words)
      .flatMap((name) => [...(findHeader(name, cwd)?.options ?? [])])
      .map(([name, { description }]) => [`${name}=`, description]),
  )

const namedPlaybooks = (words: readonly string[]): string[] => {
  const command = commandIn(words)
  return command
    ? [command.playbook]
    : words.filter((word) => /\.ya?ml$/.test(word) && !inventories(words).includes(word))
}

const inventories = (words: readonly string[]): string[] =>
  words.flatMap((word, at) => {
    if (/^(-\w*i|--inventory|--inventory-file)$/.test(words[at - 1] ?? '')) return [word]
    return /^--inventory(?:-file)?=(.+)$/.exec(word)?.[1] ?? []
  })

function hosts(words: readonly string[], context: CommandContext): Candidate[] {
  return orEmpty(() => {
    const fallback = commandIn(words) || words[0] === 'unlock' ? join(context.cwd, defaultInventory) : []
    const defaultSources = readAnsibleSettings(process.env, context.cwd).options.inventory ?? fallback
    const sources = inventories(words).length > 0 ? inventories(words) : [defaultSources].flat().map(String)
    // Never run inventory programs or plugins during completion.
    const files = { ...namesOnly(diskFiles()), isExecutable: () => false }
    const inventory = loadInventory({ sources, files, report: () => undefined })
    if (inventory.hosts.size === 0) return []
    return [
      ...[...inventory.groups.keys()].map((name) => [name, 'group'] as const),
      ...[...inventory.hosts.keys()].map((name) => [name, 'host'] as const),
    ]
  })
}

/** Lists the tags in the named playbooks, and in the files and roles that they reference. */
function tags(words: readonly string[], { cwd }: CommandContext): Candidate[] {
  const files = diskFiles()
  const roleFolders = [join(cwd, 'roles'), shippedFolder('roles', files)]
  const folders = [cwd, join(cwd, 'playbooks'), shippedFolder('playbooks', files)]
  const paths = new Set(
    namedPlaybooks(words).flatMap(
      (name) => folders.map((dir) => resolve(dir, name)).find(files.isFile) ?? [],
    ),
  )
  const found = new Set<string>()
  const visit = (node: Node | undefined, key: string, dir: string): void => {
    if (node?.kind === 'mapping') for (const entry of node.entries) visit(entry.value, entry.key, dir)
    else if (node?.kind === 'sequence') for (const item of node.items) visit(item, key, dir)
    else if (typeof node?.value !== 'string') return
    else if (key === 'tags') for (const tag of node.value.split(',')) found.add(tag.trim())
    else if (/(?:_tasks|_playbook|^file)$/.test(key) && /\.ya?ml$/.test(node.value))
      paths.add(resolve(dir, node.value))
    else if (/^(?:roles?|name|dependencies)$/.test(key) && /^[\w.-]+$/.test(node.value))
      for (const folder of [join(dir, 'roles'), ...roleFolders])
        for (const path of filesBelow(join(folder, node.value, 'tasks'), files)) paths.add(path)
  }
  return orEmpty(() => {
    for (const path of paths) {
      const file = files.read(path)
      const root = file && parseYaml(file, () => undefined)
      visit(root, '', dirname(path))
    }
    return [...found].sort().flatMap((tag) => (/^[^{<]+$/.test(tag) ? [[tag] as const] : []))
  })
}

/** Returns no candidates if `find` throws, for example on an unreadable file. */
function orEmpty<T = Candidate>(find: () => T[]): T[] {
  try {
    return find()
  } catch {
    return []
  }
}

function docNames(context: Parameters<typeof moduleNames>[0]): string[] {
  const settings = [...documentedVariables()].flatMap(([name, { roles }]) => [name, ...roles])
  return [...new Set([...moduleNames(context), ...settings, ...docTopics.keys()])]
}
