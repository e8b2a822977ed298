import type { Dice } from '../dice.js'

export const modes = [
  '0600',
  '0644',
  '0755',
  '640',
  'u=rw,g=r,o=',
  'a+x',
  'go-rwx',
  'u=rwX,go=rX',
  '2775',
  0o640,
]

/** The values of the arguments that all modules for files share. */
export const attributes = {
  mode: modes,
  owner: ['root', 'debian', 'daemon', '1000'],
  group: ['root', 'debian', 'adm', '4'],
}

/** Returns a command that writes text to a file. Characters up to U+00FF become one byte each. */
export function write(path: string, text: string): string {
  const octal = (character: string) => `\\${character.charCodeAt(0).toString(8).padStart(3, '0')}`
  return `printf -- '${text.replace(/[^ -~]|['%\\]/g, (one) => (one === '\n' ? '\\n' : octal(one)))}' > ${path}`
}

/** Returns the text as it is, or empty, with CRLF, without a final newline, or with a line in UTF-8 or Latin-1. */
export const variantOf = (dice: Dice, text: string): string =>
  dice.weighted([
    [10, () => text],
    [1, () => ''],
    [2, () => text.replaceAll('\n', '\r\n')],
    [3, () => text.replace(/\n$/, '')],
    [1, () => `# Z\xc3\xbcrich\n${text}`],
    [1, () => `# Z\xfcrich\n${text}`],
  ])

/** Returns commands that leave `path` missing, or make it a file, a link or a directory. */
export function fileState(dice: Dice, path: string, text: string, missing = 3): string {
  const content = variantOf(dice, text)
  const file = (name: string) =>
    write(name, content) +
    dice.pick(['', '', '', `; chown debian:adm ${name}`]) +
    dice.pick(['', '', '', `; chmod 600 ${name}`, `; chmod 755 ${name}`])
  return dice.weighted([
    [missing, () => ':'],
    [10, () => file(path)],
    [2, () => `${file(`${path}.real`)}; ln -s "$(realpath ${path}.real)" ${path}`],
    [0.5, () => `ln -s nowhere ${path}`],
    [0.5, () => `${file(path)}; ln ${path} ${path}.hard`],
    [0.5, () => `mkdir ${path}`],
  ])
}

/** Returns commands that leave `path` missing, or make it a directory or a link to one. */
export function directoryState(dice: Dice, path: string, missing = 3): string {
  const tree = (name: string) =>
    `mkdir -p ${name}/sub; echo a > ${name}/a; echo old > ${name}/sub/b; echo x > ${name}/.x; chmod 700 ${name}/a`
  return dice.weighted([
    [missing, () => ':'],
    [3, () => `mkdir ${path}`],
    [3, () => tree(path)],
    [1, () => `${tree(path)}; chown -R debian:adm ${path}; chmod 2750 ${path}`],
    [1, () => `${tree(path)}; echo out > outside; ln -s ../outside ${path}/link`],
    [1, () => `${tree(`${path}.real`)}; ln -s ${path}.real ${path}`],
  ])
}

const setgid = 'find . -type d -exec chgrp users {} + -exec chmod g+ws {} +'
const sticky = 'chmod 1777 .'
const defaultAcl = 'find . -type d -exec setfacl -d -m u:daemon:rwx {} +'
const innerAcl = 'find . -type d -name sub -exec setfacl -d -m g:adm:rx {} +'
const hardLinks = `find . -type f ! -name '*.second' -exec sh -c 'ln "$0" "$0.second"' {} \\;`

/** Returns a user for a task, and commands that change the directories and files of a starting state. */
export function surroundings(dice: Dice): { user: string; commands: string[] } {
  const user = dice.chance(0.25) ? 'debian' : 'root'
  const ownership = user === 'root' ? [] : ['chown -hR debian:debian .']
  return {
    user,
    commands: [
      ...ownership,
      ...[setgid, sticky, defaultAcl, hardLinks, innerAcl].filter(() => dice.chance(0.25)),
    ],
  }
}
