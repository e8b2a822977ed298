#!/bin/sh
# Prints `same` if the login user (before sudo or doas) already has a current copy of the kubeconfig.
user=${SUDO_USER:-${DOAS_USER:-}}
case $user in '' | root | *[!A-Za-z0-9._-]* | -*) exit 0 ;; esac
eval "home=~$user"
# shellcheck disable=SC2154 # eval sets it
is_current() {
  [ "$(stat -c '%a %U' "$home/.kube/$1" 2>/dev/null)" = "600 $user" ] && cmp -s /etc/rancher/k3s/k3s.yaml "$home/.kube/$1"
}
if is_current config && grep -qs '^export KUBECONFIG=' "$home/.bashrc"; then echo same
elif [ -e "$home/.kube/config" ] && is_current tsplay-k3s.yaml; then echo same; fi
exit 0
