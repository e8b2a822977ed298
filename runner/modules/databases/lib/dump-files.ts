/**
 * Defines two shell functions. `packed FILE COMMAND…` writes the command's stdout to the file, which is replaced only on
 * success. `unpacked FILE COMMAND…` feeds the file to the command's stdin. The file extension selects the compression.
 */
export const compressionFunctions = `packer() {
  case $1 in
    *.gz) packer=gzip ;;
    *.bz2) packer=bzip2 ;;
    *.xz) packer=xz ;;
    *.zst) packer=zstd ;;
    *) packer='cat' ;;
  esac
  command -v "$packer" >/dev/null 2>&1 || { printf '%s\\n' "$packer is not installed on this host" >&2; exit 1; }
}
packed() {
  packer "$1"
  packed_file=$1
  shift
  packed_temp=$(umask 077; mktemp "$packed_file.XXXXXX") || exit 1
  trap 'rm -f -- "$packed_temp"' EXIT
  { { "$@" || echo failed >&3; } | "$packer" >"$packed_temp" || echo failed >&3; } 3>"$packed_temp.state"
  packed_state=$(cat -- "$packed_temp.state")
  rm -f -- "$packed_temp.state"
  [ -z "$packed_state" ] || exit 1
  chmod -- "$(printf '%o' "$((0666 & ~$(umask)))")" "$packed_temp" && mv -f -- "$packed_temp" "$packed_file"
}
unpacked() {
  packer "$1"
  unpacked_file=$1
  shift
  if [ "$packer" = cat ]; then
    "$@" <"$unpacked_file"
  else
    "$packer" -t -- "$unpacked_file" && "$packer" -dc -- "$unpacked_file" | "$@"
  fi
}
`
