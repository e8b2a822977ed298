import { shellScript } from 'tsplay/kit'
import {
  changedFilesFunction,
  changesFunction,
  listFunction,
  packFunction,
  parentFunction,
  strict,
  tarFunction,
  usersFunction,
} from './shell.js'

const both = ['path', 'work'] as const

/** A path with a line break is in no list of the first pass, so the second takes it. */
const withoutBreaks = `! -path '*
*'`

/**
 * The first pass. A write through mmap changes the time of a file only if its page is clean, so the list comes before the sync,
 * and the sync before tar. On tmpfs, it never does. A file that has just changed may change again within the same tick of the clock.
 */
export const sendAll = shellScript(
  'volume-send-all',
  'apply',
  both,
  `${strict}${tarFunction}${listFunction}cd -- "$path"
rm -rf -- "$work"
mkdir -- "$work"
case $(stat -f -c %T .) in
  tmpfs | ramfs) : ;;
  *) list_entries ${withoutBreaks} ! -newerct "@$(($(date +%s) - 2))" 2>/dev/null | sort -z -T "$work" ;;
esac >"$work/before"
sync -f .
status=0
gnu_tar -c -f - --format=posix --sparse . 2>"$work/errors" || status=$?
# Entries come and go while the volume is in use. The second pass takes those.
harmless='No such file or directory|Not a directory|Too many levels of symbolic|Cannot readlink: Invalid|changed as we read|File removed before|File shrank|socket ignored|Exiting with failure'
if grep -Ev "$harmless" "$work/errors" >&2; then exit 1; fi
[ "$status" -le 2 ]`,
)

/** tar only warns of an attribute that it cannot set, and goes on when the disk is full. `head` ends it. */
const unpackFunction = `${tarFunction}unpack() {
  errors=$({ gnu_tar -x -f - --same-owner --preserve-permissions --warning=no-timestamp "$@" 2>&1 || echo "tar ended with $?"; } | head -n 3)
  [ -z "$errors" ] || { printf '%s\\n' "$errors" >&2; exit 1; }
  cat >/dev/null
}
`

/** Creates the empty directory of a copy, with a file that proves on which disk it is. */
export const prepare = shellScript(
  'volume-prepare',
  'apply',
  ['work', 'proof'],
  `${strict}${parentFunction}rm -rf -- "$work"
make_parent "$work"
mkdir -p -- "$work/data"
: >"$work/$proof"`,
)

export const lacksProof = shellScript(
  'volume-lacks-proof',
  'probe',
  ['work', 'proof'],
  '[ ! -e "$work/$proof" ]',
)

export const receiveAll = shellScript(
  'volume-receive-all',
  'apply',
  ['work'],
  `${strict}${unpackFunction}cd -- "$work/data"\nunpack --no-delay-directory-restore`,
)

/** Writes the checksums of all files below `top`. */
export const sumAll = shellScript(
  'volume-sum-all',
  'apply',
  ['top', 'work'],
  `${strict}cd -- "$top"
find . -type f ${withoutBreaks} -exec cksum {} + 2>/dev/null | sort -T "$work" >"$work/sums"`,
)

export const sendFile = shellScript('volume-send-file', 'probe', ['work', 'name'], 'cat -- "$work/$name"')

export const receiveFile = shellScript(
  'volume-receive-file',
  'apply',
  ['work', 'name'],
  `${strict}cat >"$work/$name"`,
)

/** Takes the checksums of the copy, and notes the files that have the same. */
export const noteVerified = shellScript(
  'volume-note-verified',
  'apply',
  ['work'],
  `${strict}comm -12 "$work/sums" - | cut -d ' ' -f 3- | tr '\\n' '\\0' | sort -z -T "$work" >"$work/verified"`,
)

export const flush = shellScript('volume-flush', 'apply', ['work'], 'sync -f -- "$work"')

/** Begins the second pass, and prints its lists. */
export const sendLists = shellScript(
  'volume-send-lists',
  'apply',
  both,
  `${strict}${changesFunction}cd -- "$path"
find_changes
tar -c -f - -C "$work" names changed`,
)

export const receiveLists = shellScript(
  'volume-receive-lists',
  'apply',
  ['work'],
  `${strict}tar -x -m -f - -C "$work" names changed\ncat >/dev/null`,
)

export const sendChanges = shellScript(
  'volume-send-changes',
  'apply',
  both,
  `${strict}${packFunction}cd -- "$path"\npack_changes`,
)

/** tar follows a symbolic link that an earlier archive has left. So all of them go first, and the second pass has them again. */
export const applyChanges = shellScript(
  'volume-apply-changes',
  'apply',
  ['work'],
  `${strict}${unpackFunction}cd -- "$work/data"
names() {
  find . -printf '%y %p\\0' | sort -z -T "$work"
}
find . -type l -delete
names | comm -z -23 - "$work/names" | cut -z -c 3- | xargs -0r rm -rf --
unpack --delay-directory-restore
[ "$(names | sha256sum)" = "$(sha256sum <"$work/names")" ] || { echo 'the copy lacks entries, or has others' >&2; exit 1; }`,
)

/** Prints a digest of the metadata of all entries below `top`, and one of the content of the changed files. */
export const digest = shellScript(
  'volume-digest',
  'probe',
  ['top', 'work'],
  `${strict}${changedFilesFunction}cd -- "$top"
find . ! -type s \\( -type d -printf '%p %m %U %G %T@\\0' -o -printf '%p %y %m %U %G %T@ %n %s %l\\0' \\) | sort -z -T "$work" | sha256sum
changed_files | xargs -0r cksum | sha256sum`,
)

/** Prints a digest that every write changes. The kubelet may change owners and modes without a container. */
export const digestOfWrites = shellScript(
  'volume-digest-of-writes',
  'probe',
  ['path'],
  `${strict}cd -- "$path"
find . ! -type s \\( -type d -printf '%p %T@\\0' -o -printf '%p %T@ %s\\0' \\) | sort -z | sha256sum`,
)

export const listUsers = shellScript(
  'volume-list-users',
  'probe',
  ['path'],
  `${usersFunction}[ ! -d "$path" ] || users_of "$path"`,
)

/** Gives the copy the path of the volume. */
export const place = shellScript(
  'volume-place',
  'apply',
  [...both, 'replaces'],
  `${strict}if [ "$replaces" = no ] && [ -d "$path" ] && [ -n "$(find "$path/" -mindepth 1 -print -quit)" ]; then
  echo "$path is not empty" >&2
  exit 1
fi
: >"$work/placed"
sync -f -- "$work"
if [ -e "$path" ]; then mv -T -- "$path" "$work/old"; fi
mv -T -- "$work/data" "$path"
sync -f -- "$path"`,
)

/** Sets or removes the mark that lets `discard` remove the directory at the path. */
export const mark = shellScript(
  'volume-mark',
  'apply',
  ['work', 'discardable'],
  `${strict}mkdir -p -- "$work"
if [ "$discardable" = yes ]; then : >"$work/placed"; else rm -f -- "$work/placed"; fi
sync -- "$work"`,
)

/** Rolls back an unfinished copy: deletes it, and restores the previous directory. It is idempotent. */
export const discard = shellScript(
  'volume-discard',
  'apply',
  both,
  `${strict}if [ -e "$work/placed" ]; then
  if [ ! -e "$work/data" ] && [ -e "$path" ]; then mv -T -- "$path" "$work/data"; fi
  if [ -e "$work/old" ]; then mv -T -- "$work/old" "$path"; fi
  rm -- "$work/placed"
  sync -- "$work"
fi
rm -rf -- "$work"`,
)

export const removeWork = shellScript('volume-remove-work', 'apply', ['work'], 'rm -rf -- "$work"')

/** The source first leaves its path, so that no restore finds a part of it. A mount point cannot, and is emptied. */
export const removeSource = shellScript(
  'volume-remove-source',
  'apply',
  both,
  `${strict}if [ -e "$path" ]; then
  mkdir -p -- "$work"
  mv -T -- "$path" "$work/old" 2>/dev/null || find "$path/" -mindepth 1 -delete
fi
rm -rf -- "$work"`,
)
