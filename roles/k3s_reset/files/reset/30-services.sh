# The services that run k3s.

has_systemd() {
  [ -d "$root/run/systemd/system" ]
}

# Prints all services that run k3s, whatever their name. Other installers use k3s-node and k3s-NAME.
services() {
  for file in "$unit_dir"/*.service "$root"/etc/systemd/system/*.service; do
    # Join continuation lines before matching.
    if grep -qs k3s "$file" && sed -e ':a' -e '/\\$/{N;s/\\\n//;ta' -e '}' "$file" |
      grep -qE '^ExecStart=[-@:+!]*"?([^ ]*/)?k3s"?[[:space:]]+"?(server|agent)'; then
      file=${file##*/} && echo "${file%.service}"
    fi
  done
  for file in "$root"/etc/init.d/*; do
    if grep -qsE '^command=.*/k3s["'\'']?$' "$file"; then echo "${file##*/}"; fi
  done
}

# Always includes k3s and k3s-agent, because their drop-ins and environment files may outlive the unit.
all_services() {
  echo k3s
  echo k3s-agent
  services | sort -u | grep -vxE 'k3s(-agent)?'
}

is_running() {
  if has_systemd; then
    systemctl is-active --quiet "$1"
  else
    [ -e "$root/etc/init.d/$1" ] && rc-service "$1" status >/dev/null
  fi 2>/dev/null
}

stop_services() {
  services | sort -u | while IFS= read -r unit; do
    if has_systemd; then systemctl stop "$unit"; else rc-service "$unit" stop; fi || exit
  done
}

# Only systemd needs this: the OpenRC runlevel symlinks are removed with the other files.
disable_services() {
  if has_systemd; then services | sort -u | while IFS= read -r unit; do systemctl disable --quiet "$unit"; done; fi
}
