/**
 * Shell functions that query dpkg and apt. dpkg-query exits with 1 for an unknown package and with 2 on an error. `$simulate` is
 * the apt-get operation to simulate, such as `dist-upgrade`. A simulation needs no lock.
 */
export const queryApt = `ask_deb() {
  fs_find "$deb" || { printf 'missing %s\\n' "$deb"; return 0; }
  # shellcheck disable=SC2016 # expanded by dpkg-deb
  about=$(dpkg-deb -W --showformat '\${Package} \${Version}' -- "$deb") || exit 1
  # shellcheck disable=SC2016
  now=$(dpkg-query -W -f '\${db:Status-Status} \${Version}' -- "\${about%% *}" 2>/dev/null)
  case $now in
    "installed \${about##* }") known=same ;;
    'installed '*)
      known=older
      if dpkg --compare-versions "\${now#installed }" gt "\${about##* }"; then known=newer; fi
      ;;
    *) known=absent ;;
  esac
  printf 'deb %s %s\\n' "$about" "$known"
}
# Counts the cached package files that clean or autoclean would remove. For autoclean, a simulated run lists them.
ask_fetched() {
  if [ "$clean" = clean ]; then
    archives=$(find /var/cache/apt/archives -type f -name '*.deb') || exit 1
  else
    archives=$(apt-get -s -q autoclean) || exit 1
    archives=$(printf '%s\n' "$archives" | grep '^Del ')
  fi
  printf 'fetched %s\n' "$(printf '%s' "$archives" | grep -c .)"
}
# Prints the virtual packages that installed packages provide. As in apt-get, a real package of the same name takes precedence.
ask_provided() {
  provided=$(dpkg-query -W -f '\${db:Status-Status} \${Provides}\\n' | sed -n 's/^installed //p' | tr , '\\n' | sed 's/^ *//; s/[ (:].*//')
  for virtual; do
    printf '%s\\n' "$provided" | grep -qxF -- "$virtual" || continue
    apt-cache policy -- "$virtual" | grep -q '^  Candidate: [^(]' || printf 'provides %s\\n' "$virtual"
  done
}
ask_apt() {
  newest=0
  for stamp in /var/lib/apt/periodic/update-success-stamp /var/lib/apt/lists/partial /var/lib/apt/lists; do
    [ -e "$stamp" ] || continue
    newer "$stamp"
  done
  if ! ls /var/lib/apt/lists/*_Packages* >/dev/null 2>&1; then newest=0; fi
  echo "lists $newest $(date +%s)"
  if [ -n "$deb" ]; then ask_deb; fi
  if [ -n "$clean" ]; then ask_fetched; fi
  if [ $# -gt 0 ] && [ -z "$simulate" ]; then
    known=$(dpkg-query -W -f 'package \${db:Status-Status} \${Package} \${Version} \${Architecture}\\n' -- "$@" 2>/dev/null)
    status=$?
    [ "$status" -le 1 ] || { echo "dpkg-query failed ($status)" >&2; exit 1; }
    printf '%s\\n' "$known"
    if [ "$(printf '%s\\n' "$known" | grep -c '^package installed ')" -lt $# ]; then
      ask_provided "$@"
    fi
    if [ "$latest" = yes ]; then
      eval "apt-cache $probe_options policy -- \\"\\$@\\"" || exit 1
    fi
  fi
  [ -z "$simulate" ] && return 0
  cmd_output=$(eval "apt-get -s -q $probe_options $simulate" 2>&1) || { printf '%s\\n' "$cmd_output" >&2; exit 1; }
  printf '%s\\n' "$cmd_output" | sed -n 's/^\\(Inst\\|Remv\\) \\(.*\\)/will \\1 \\2/p'
}
`
