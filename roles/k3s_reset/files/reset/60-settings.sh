# The settings of the host that tsplay has changed.

# Prints the host changes to revert: files with fixed names, and the settings whose original values are in the record.
settings() {
  if should_keep host; then return; fi
  deletable "$root"/etc/modules-load.d/tsplay-k3s.conf "$root"/etc/sysctl.d/90-tsplay-k3s.conf "$root"/etc/sysctl.d/00-tsplay-inotify.conf \
    "$root"/etc/NetworkManager/conf.d/tsplay-k3s.conf "$root"/etc/crio/crio.conf.d/99-tsplay-k3s.conf
  while read -r kind name value; do
    case $kind in
      sysctl)
        if [ "$(sysctl -n "$name" 2>/dev/null | tr '\t' ' ')" = "$value" ]; then continue; fi
        case $name in
          # Other bridges on the host may depend on these settings.
          *forward* | net.bridge.*) if has_bridges; then echo "$kind $name" | if_requested forwarding; else echo "$kind $name"; fi ;;
          *) echo "$kind $name" ;;
        esac
        ;;
      unit) systemctl is-enabled --quiet "$name" || echo "$kind $name" ;;
      boot)
        [ -f "$name.before-tsplay" ] || continue
        # If the file was edited after tsplay wrote it, keep both it and the backup for the user to review.
        if [ "$(sha256sum <"$name" | cut -d ' ' -f 1)" = "$value" ]; then echo "$kind $name"; else echo "$kind $name" | if_requested boot; fi
        ;;
      file | made)
        [ "$kind" = made ] || [ -f "$name.before-tsplay" ] || continue
        [ -e "$name" ] || continue
        # The file equals its backup if a run was interrupted before writing it.
        if [ "$(sha256sum <"$name" | cut -d ' ' -f 1)" = "$value" ] || cmp -s "$name" "$name.before-tsplay"; then echo "$kind $name"
        else echo "$kind $name" | if_requested runtime; fi
        ;;
    esac
  done 2>/dev/null <"$record"
}
has_bridges() {
  for path in /sys/class/net/*/bridge; do
    case $path in */cni0/bridge | */\*/bridge) ;; *) return 0 ;; esac
  done
  return 1
}
restore_setting() {
  case $1 in
    /*) rm -f -- "$1" ;;
    sysctl) sysctl -q -w "$2=$(sed -n "s|^sysctl $2 ||p" "$record")" ;;
    unit) systemctl enable --now "$2" ;;
    file) mv -f -- "$2.before-tsplay" "$2" ;;
    made) rm -f -- "$2" ;;
    boot)
      mv -f -- "$2.before-tsplay" "$2"
      if [ "${2##*/}" = boot.txt ] && [ -x "${2%/*}/mkscr" ]; then (cd "${2%/*}" && ./mkscr); fi
      ;;
  esac
  case $1 in */NetworkManager/*) systemctl reload NetworkManager ;; esac
}
