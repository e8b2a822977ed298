#!/bin/sh
# Removes the pods that remain after a drain, because their containers could not restart with a different cgroup driver.
# Usage: remove-pods.sh RUNTIME
systemctl stop kubelet
remove_pods "$1"
