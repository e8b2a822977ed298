#!/bin/sh
# Prints the container runtime that k3s is configured to use, and the cgroup driver of its embedded containerd. Read-only.
#   uses docker, uses unix:///...   an external runtime
#   runtime true, runtime false     SystemdCgroup of the embedded containerd
# Usage: runtime-in-use.sh CONFIG_DIR DATA_DIR SERVICE_FILE
config=$1 data=$2 service=$3

# As in k3s, the last setting wins: configuration files in order, then command-line arguments. Most hosts set no runtime.
grep -qsE 'docker|container-runtime-endpoint' "$config/config.yaml" "$config"/config.yaml.d/*.yaml "$service" && {
  sed -n -e 's/^docker: *true *$/docker/p' -e 's/^container-runtime-endpoint: *//p' \
    "$config/config.yaml" "$config"/config.yaml.d/*.yaml
  tr -s " '\"\\\\\t" '\n' <"$service" |
    sed -n -e 's/^--docker$/docker/p' -e 's/^--container-runtime-endpoint=//p' -e '/^--container-runtime-endpoint$/{n;p;}'
} 2>/dev/null | tr -d "\"'" | tail -n 1 | sed 's/^/uses /'

systemd_cgroup=$(sed -n 's/^[[:space:]]*SystemdCgroup *= *\([a-z]*\).*/\1/p' "$data/agent/etc/containerd/config.toml" 2>/dev/null)
for value in false true; do
  case $systemd_cgroup in *"$value"*) echo "runtime $value" ;; esac
done
exit 0
