#!/bin/sh
# Prints `same` if the login user (before sudo or doas) already has the kubeconfig and .bashrc line that the role would write.
# user-config.sh LINE_OF_BASHRC
user=${SUDO_USER:-${DOAS_USER:-}}
case $user in '' | root | *[!A-Za-z0-9._-]* | -*) exit 0 ;; esac
eval "home=~$user"
# shellcheck disable=SC2154 # eval sets it
[ "$(stat -c '%a %U' "$home/.kube" "$home/.kube/config" 2>/dev/null)" = "750 $user
600 $user" ] || exit 0
[ "$(grep '^export KUBECONFIG=~/\.kube/config' "$home/.bashrc" 2>/dev/null)" = "$1" ] || exit 0
if cmp -s /etc/rancher/k3s/k3s.yaml "$home/.kube/config"; then echo same; fi
exit 0
