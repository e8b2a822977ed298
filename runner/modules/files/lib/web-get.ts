import { shellScript } from '../../kit/script.js'
import { webVars } from './download.js'

/**
 * `web_proxy` exports the host's proxy variables, or unsets them if `$use_proxy` is `no`. sudo drops these variables, so it
 * falls back to /etc/environment. It also exports lowercase copies, because wget reads only those and curl ignores HTTP_PROXY.
 */
export const webProxy = `web_proxy() {
  if [ "$use_proxy" = no ]; then
    unset http_proxy https_proxy ftp_proxy all_proxy HTTP_PROXY HTTPS_PROXY FTP_PROXY ALL_PROXY
    return 0
  fi
  if [ -r /etc/environment ] && ! env | grep -q '^[A-Za-z]*_[Pp][Rr][Oo][Xx][Yy]='; then
    while IFS= read -r web_line || [ -n "$web_line" ]; do
      web_line=\${web_line#export }
      web_key=\${web_line%%=*}
      case $web_key in
        *[!A-Za-z_]*) ;;
        *_proxy | *_PROXY)
          web_value=\${web_line#*=}
          web_value=\${web_value#[\\"\\']}
          web_value=\${web_value%[\\"\\']}
          export "$web_key=$web_value"
          ;;
      esac
    done </etc/environment
  fi
  for web_key in http https ftp no; do
    web_upper=$(printf '%s' "$web_key" | tr '[:lower:]' '[:upper:]')
    eval "web_value=\\\${\${web_key}_proxy-\\\${\${web_upper}_PROXY-}}"
    [ -z "$web_value" ] || export "\${web_key}_proxy=$web_value"
  done
}
`

/**
 * `web_get FILE` downloads `$url` with curl or wget into FILE, or to stdout for `-`. It needs the variables from `webOptions`
 * and `$timeout` in whole seconds. `web_why TEXT` extracts the failure reason from its stderr, and `web_shown` prints the URL
 * without credentials.
 *
 * AppArmor may confine curl to a few directories, so it writes to a pipe. It cannot rewind that, so `web_save` retries.
 *
 * URLs and headers may contain passwords, and process arguments are visible to all users. curl and GNU wget therefore read them
 * from stdin or an unlinked file. Busybox wget accepts them only as arguments. Some builds of it lack -T (Debian's crashes), and
 * it verifies certificates only if an external helper handles TLS (Alpine's ssl_client).
 */
export const webGet = `${webProxy}web_kind() {
  case $(wget --help 2>&1) in
    *BusyBox*'-T SEC'*) echo busybox ;;
    *BusyBox*) echo bare ;;
    *) echo gnu ;;
  esac
}
web_verifies() {
  [ "$1" = gnu ] && return 0
  web_tls=$(command -v ssl_client) || return 1
  # A name without a path means a BusyBox applet.
  case $web_tls,$(readlink -f -- "$web_tls") in
    [!/]* | */busybox*) return 1 ;;
  esac
}
web_curl() {
  printf '%s' "$curl_config" | curl -fsSL --connect-timeout "$timeout" --speed-limit 1 --speed-time "$timeout" -K - "$@"
}
web_save() {
  for web_pause in 1 2 0; do
    web_said=$({ { web_curl -o - || echo web_failed >&2; } | cat >"$1" || echo web_failed >&2; } 2>&1)
    case $web_said in
      *'curl: (28)'* | *'error: 408'* | *'error: 429'* | *'error: 50'[0234]*) sleep "$web_pause" ;;
      *web_failed*) break ;;
      *) return 0 ;;
    esac
  done
  printf '%s\\n' "$web_said" | grep -vx web_failed >&2
  return 1
}
web_get() {
  web_proxy
  if command -v curl >/dev/null 2>&1; then
    if [ "$1" = - ]; then web_curl --retry 2 --max-time 60 -o -; else web_save "$1"; fi
    return
  fi
  if ! command -v wget >/dev/null 2>&1; then
    echo 'neither curl nor wget is on this host' >&2
    return 1
  fi
  web_how=$(web_kind)
  if [ "$verify" = yes ] && ! web_verifies "$web_how"; then
    echo 'the wget of this host verifies no certificate: install curl, give a sha256, or set validate_certs: false' >&2
    return 1
  fi
  web_file=$1
  eval "set -- $wget_options"
  if [ "$web_how" = gnu ]; then
    if [ -n "$wget_headers" ]; then
      # Use a temporary file, because wget cannot read its configuration from a pipe.
      web_config=$(umask 077 && mktemp) || return 1
      printf '%s\\n' "$wget_headers" | sed 's/^/header = /' >"$web_config"
      exec 3<"$web_config"
      rm -f -- "$web_config"
      set -- "$@" --config=/dev/fd/3
    fi
    printf '%s\\n' "$url" | wget -nv -t 3 -T "$timeout" -O "$web_file" "$@" -i -
    return
  fi
  while IFS= read -r web_line; do
    [ -z "$web_line" ] || set -- "$@" --header "$web_line"
  done <<EOF
$wget_headers
EOF
  case $web_how in
    busybox) wget -q -T "$timeout" -O "$web_file" "$@" -- "$url" ;;
    bare) timeout 3600 wget -q -O "$web_file" "$@" -- "$url" ;;
  esac
}
web_shown() {
  printf '%s' "$url" | sed 's|://[^/]*@|://***@|'
}
web_why() {
  web_line=$(printf '%s\\n' "$1" | sed -n 's/^curl: //p' | tail -n 1)
  [ -n "$web_line" ] || web_line=$(printf '%s\\n' "$1" |
    sed -e '/^ *$/d' -e '/^FINISHED --/,$d' -e 's/^wget: //' -e 's/^[-0-9]* [0-9:]* ERROR /ERROR /' | tail -n 1)
  printf '%s' "$web_line"
}
`

/**
 * Returns a script that runs the command for the client that the host has, and prefers curl. It serves downloads that need their own
 * time limits or exit codes, and so cannot use `web_get`.
 */
export const curlOrWget = (commands: { curl: string; wget: string; neither: string }): string =>
  `if command -v curl >/dev/null 2>&1; then ${commands.curl}
elif command -v wget >/dev/null 2>&1; then ${commands.wget}
else ${commands.neither}
fi`

/** Prints the content of a URL. */
export const readUrl = shellScript(
  'read-url',
  'probe',
  ['url', 'timeout', ...webVars],
  `${webGet}web_get - || { printf '%s\\n' "could not fetch $(web_shown)" >&2; exit 1; }`,
)
