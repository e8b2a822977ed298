import type { Difference } from '../../../events.js'
import { isAnsibleTask } from '../../kit/ansible-task.js'
import type { Change } from '../../kit/module.js'
import { ModuleFailure } from '../../kit/module.js'
import { attributesAfter, relativeMode, type WantedAttributes } from './attributes.js'
import { textOf } from './content.js'
import { type FileProbeResult, maxDiffBytes, parentOf } from './probe.js'
import type { WriteSpec } from './write.js'

/** The desired state of a file. */
export interface WantedFile {
  readonly attributes: WantedAttributes
  readonly content: WriteSpec['content'] & { readonly size?: number }
  readonly backup?: boolean
  readonly validate?: string
  /** If false, an existing file is left unchanged. */
  readonly force?: boolean
  readonly follow?: boolean
  /** Whether new content replaces a symlink that the probe has followed. */
  readonly replacesLink?: boolean
  readonly edited?: boolean
  /** Whether to create missing parent directories. */
  readonly parents?: boolean
  readonly finish?: string
}

/** The change to apply: either write the whole file or set only its attributes. */
export type FileChanges =
  | { readonly kind: 'write'; readonly spec: WriteSpec }
  | {
      readonly kind: 'attributes'
      readonly path: string
      readonly set: WriteSpec['attributes']
      readonly follow: boolean
    }

/**
 * Plans the changes that give a file its desired content and attributes.
 * @throws ModuleFailure if the path is a directory or a special file
 */
export function planFile(wanted: WantedFile, probed: FileProbeResult): Change<FileChanges> | undefined {
  const { file, path } = probed
  if (file.kind === 'directory') throw new ModuleFailure(`${path} is a directory`)
  if (file.kind !== 'file' && file.kind !== 'link' && file.kind !== 'absent')
    throw new ModuleFailure(`${path} is a ${file.kind}, not a file`)
  if (file.kind === 'link' && file.toDirectory) throw new ModuleFailure(`${path} is a link to a directory`)
  const exists = file.kind !== 'absent'
  if (exists && wanted.force === false) return undefined
  const { set, phrases } = attributesAfter(wanted.attributes, file, false)
  const same = file.kind === 'file' && file.sha256 === wanted.content.sha256
  if (same && phrases.length === 0) return undefined
  const base = { provides: providesOf(path) }
  if (same)
    return {
      ...base,
      summary: phrases.map((phrase) => `${phrase} of ${path}`),
      differences: [attributeDifference(path, phrases)],
      data: { kind: 'attributes', path, set, follow: wanted.follow ?? false },
    }
  const verb = file.kind === 'absent' ? 'create' : file.kind === 'link' ? 'replace the link' : 'change'
  return {
    ...base,
    summary: [
      { action: file.kind === 'absent' ? 'create' : 'change', verb, subject: path, attributes: phrases },
    ],
    differences: [
      contentDifference(wanted.content, probed),
      ...(phrases.length ? [attributeDifference(path, phrases)] : []),
    ],
    ...(file.parent || wanted.parents ? {} : { requires: [`file:${parentOf(path)}`] }),
    data: { kind: 'write', spec: specOf(wanted, probed, set) },
  }
}

function specOf(wanted: WantedFile, probed: FileProbeResult, attributes: WriteSpec['attributes']): WriteSpec {
  const { content, backup = false, validate = '', finish = '' } = wanted
  const { follow = false, edited = false, parents = false } = wanted
  const isEdited = edited && (probed.file.kind === 'file' || probed.file.kind === 'absent')
  return {
    finish,
    path: probed.path,
    content,
    // The new file needs the owner and group even if the old one has them.
    attributes: { ...attributes, owner: wanted.attributes.owner ?? '', group: wanted.attributes.group ?? '' },
    before: probed.file,
    backup,
    validate,
    // Ansible replaces a dangling link.
    follow:
      follow && !wanted.replacesLink && !(probed.file.kind === 'link' && isAnsibleTask(wanted.attributes)),
    backsUpLink: edited && isAnsibleTask(wanted.attributes),
    inheritsAsAnsible: isAnsibleTask(wanted.attributes),
    // Ansible's copy replaces a link with a file that it creates in place.
    relative:
      probed.file.kind === 'link' && !edited && 'stream' in content ? relativeMode(wanted.attributes) : '',
    edited: isEdited,
    parents,
  }
}

/** Builds the attribute diff from phrases such as `mode 0644 → 0600`. */
export function attributeDifference(path: string, phrases: readonly string[]): Difference {
  const side = (at: 0 | 1) =>
    phrases
      .map((phrase) => {
        const [name = '', ...rest] = phrase.split(' ')
        return `${name} ${rest.join(' ').split(' → ')[at]}\n`
      })
      .join('')
  return { subject: path, before: side(0), after: side(1) }
}

function contentDifference(content: WantedFile['content'], probed: FileProbeResult): Difference {
  const { file, path } = probed
  const before = file.kind === 'absent' ? '' : probed.content && textOf(probed.content)
  const after =
    'bytes' in content && content.size <= maxDiffBytes ? textOf(content.bytes as Buffer) : undefined
  const hidden = 'secret' in content && content.secret
  if (before !== undefined && after !== undefined && !hidden) return { subject: path, before, after }
  const size = 'size' in content && content.size !== undefined ? `${content.size} bytes, ` : ''
  const old =
    file.kind === 'absent'
      ? ''
      : file.kind === 'link'
        ? `link to ${file.target}\n`
        : `${file.size} bytes, sha256 ${file.sha256}\n`
  if (hidden) return { subject: path, before: old === '' ? '' : '(secret)\n', after: '(secret, changed)\n' }
  return { subject: path, before: old, after: `${size}sha256 ${content.sha256}\n` }
}

const unitFolders =
  /^(?:\/etc|\/lib|\/usr\/lib|\/run)\/systemd\/system\/([^/]+\.(?:service|socket|timer|mount|target|path|slice))(?:\.d\/.*)?$/

const repositoryFiles = /\.repo$|\/etc\/(?:apt\/sources\.list(?:\.d\/[^/]+)?|apk\/repositories|pacman\.conf)$/

/** Returns the resources that a file provides: the file itself, plus a systemd unit, a command or any package, depending on its path. */
export function providesOf(path: string): string[] {
  const unit = unitFolders.exec(path)?.[1]
  const command = /^\/(?:usr\/)?(?:local\/)?s?bin\/([^/]+)$/.exec(path)?.[1]
  return [
    `file:${path}`,
    ...(unit ? [`unit:${unit}`] : []),
    ...(command ? [`command:${command}`] : []),
    ...(repositoryFiles.test(path) ? ['package:*'] : []),
  ]
}
