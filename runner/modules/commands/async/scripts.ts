import { shellScript } from '../../kit/script.js'

/** Jobs are in the home directory, or else in a directory in /var/tmp that must belong to the user. */
const jobDirectories = `case "$HOME" in /*) jobs=$HOME/.tsplay_async ;; *) jobs='' ;; esac
use_spare() {
  jobs=/var/tmp/.tsplay_async-$(id -u)
  [ ! -e "$jobs" ] || [ -n "$(find "$jobs" -prune -type d -user "$(id -u)")" ] ||
    { echo "cannot keep jobs in $jobs: it is not a directory of this user" >&2; exit 1; }
}`

/** Sets `folder` to the directory of an existing job. */
const findJobDirectory = `${jobDirectories}
if [ -z "$jobs" ] || [ ! -e "$jobs/$job" ]; then use_spare; fi
folder=$jobs/$job`

/**
 * Supervises the job from a separate session. The program gets its own session too, so that all its processes can be stopped
 * at the time limit: first with TERM, then with KILL a few seconds later. The exit code is written last, by a rename.
 * The job is stopped even if its directory was removed or the disk is full. That is why the script uses `true` and not `:`,
 * whose failed redirection would exit the shell.
 */
export const supervisorScript = shellScript(
  'async-keeper',
  'apply',
  ['job', 'limit'],
  `mask=$1
${findJobDirectory}
(
  umask "$mask"
  exec setsid /bin/sh "$folder/program"
) <"$folder/input" >"$folder/stdout" 2>"$folder/stderr" &
started=$!
# shellcheck disable=SC2016
setsid /bin/sh -c 'sleep "$2"
[ -e "$1/code" ] && exit
true >"$1/expired"
kill -TERM "-$3"
for round in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15; do
  sleep 0.2 2>/dev/null || sleep 1
  kill -0 "-$3" || exit
done
kill -KILL "-$3"' sh "$folder" "$limit" "$started" &
guard=$!
wait "$started"
code=$?
if [ -e "$folder/expired" ]; then
  wait "$guard"
else
  # Kill the guard before its process group: it may not have started its session yet, and would leave its sleep running.
  kill -KILL "$guard"
  kill -KILL "-$guard" 2>/dev/null
fi
date +%s >"$folder/ended"
rm -f "$folder/program" "$folder/input"
echo "$code" >"$folder/code.new" && mv "$folder/code.new" "$folder/code"`,
)

/** Starts a job and prints its directory. The script's stdin becomes the program's stdin. */
export const startScript = shellScript(
  'async-start',
  'apply',
  ['job', 'program', 'keeper', 'about'],
  `${jobDirectories}
command -v setsid >/dev/null 2>&1 || { echo 'async needs the program setsid (util-linux) on the host' >&2; exit 1; }
mask=$(umask)
umask 077
if ! { [ -n "$jobs" ] && { [ -d "$jobs" ] || mkdir "$jobs"; } && mkdir "$jobs/$job"; } 2>/dev/null; then
  mkdir "/var/tmp/.tsplay_async-$(id -u)" 2>/dev/null
  use_spare
  mkdir "$jobs/$job" || exit 1
fi
folder=$jobs/$job
printf '%s' "$program" >"$folder/program" &&
  printf '%s\\n' "$about" >"$folder/about" &&
  cat >"$folder/input" &&
  date +%s >"$folder/started" &&
  cat /proc/sys/kernel/random/boot_id >"$folder/boot" || exit 1
setsid /bin/sh -c "$keeper" keeper "$mask" </dev/null >/dev/null 2>&1 &
echo "$!" >"$folder/keeper"
printf '%s\\n' "$folder"`,
)

/** Prints the job status as `name value` lines, then an empty line, then the job's output if it has finished. */
export const statusScript = shellScript(
  'async-status',
  'probe',
  ['job'],
  `${findJobDirectory}
if [ ! -e "$folder/keeper" ]; then
  echo 'state absent'
  exit
fi
is_kept() {
  [ "$(cat "$folder/boot")" = "$(cat /proc/sys/kernel/random/boot_id)" ] || return 1
  { read -r stat <"/proc/$(cat "$folder/keeper")/stat"; } 2>/dev/null || return 1
  case "\${stat##*) }" in Z* | X*) return 1 ;; esac
}
if [ -e "$folder/code" ]; then
  state=finished
elif is_kept; then
  state=running
elif [ -e "$folder/code" ]; then
  state=finished
else
  state=lost
fi
echo "state $state"
echo "folder $folder"
for name in started ended code about; do
  if [ -e "$folder/$name" ]; then printf '%s %s\\n' "$name" "$(cat "$folder/$name")"; fi
done
if [ -e "$folder/expired" ]; then echo 'expired yes'; fi
echo
[ "$state" = finished ] || exit 0
cat "$folder/stdout"
cat "$folder/stderr" >&2`,
)

/** Removes the files of a finished job. */
export const cleanupScript = shellScript(
  'async-cleanup',
  'apply',
  ['job'],
  `${findJobDirectory}\nrm -rf "$folder"`,
)
