#!/bin/sh
# npm run demo: starts lab hosts, creates a cluster on them, scales down a node that has a volume, resets a node, and repairs a
# reinstalled worker.
# Select the distribution with --k3s FOLDER|VERSION|stand-in or --kubeadm. Default: the first available of k3s, kubeadm, stand-in.
set -eu
release=v1.37.4+k3s1
# TSPLAY_DEMO_MIRROR overrides the download URL for releases, like the k3s_mirror variable.
mirror=${TSPLAY_DEMO_MIRROR:-https://github.com/k3s-io/k3s/releases/download}

case $#:${1-} in
  0: | 2:--k3s) k3s=${2:-${TSPLAY_LAB_K3S:-}} ;;
  1:--kubeadm) k3s=kubeadm ;;
  *)
    echo 'usage: npm run demo -- [--k3s FOLDER|VERSION|stand-in | --kubeadm]' >&2
    exit 1
    ;;
esac
if [ "$k3s" != kubeadm ] && [ -d "$k3s" ]; then k3s=$(cd "$k3s" && pwd); fi
cd "$(dirname "$0")/.."
heading() { printf '\n\033[1m%s\033[0m\n' "$*"; }

heading '1. What the demo needs: npm packages and the build'
sh scripts/setup.sh

reachable() {
  curl -fsSL --max-time 4 -o /dev/null "$1" 2>/dev/null
}
if [ -n "$k3s" ]; then :
elif reachable "$mirror/$(printf %s "$release" | sed 's/+/%2B/')/sha256sum-amd64.txt"; then k3s=$release
elif command -v micromamba >/dev/null 2>&1 || reachable https://dl.k8s.io/release/stable.txt; then k3s=kubeadm
else k3s=stand-in
fi
hosts='three servers and two agents' kubectl='/usr/local/bin/k3s kubectl'
case $k3s in
  stand-in)
    description='a stand-in for k3s, which needs no internet'
    set -- --nodes 5 --k3s stand-in
    ;;
  kubeadm)
    description='real Kubernetes, installed with kubeadm'
    hosts='a server and two agents' kubectl='kubectl --kubeconfig /etc/kubernetes/admin.conf'
    set -- --nodes 3 --kubeadm
    ;;
  *)
    description="the real k3s, $k3s"
    set -- --nodes 5 --k3s "$k3s"
    ;;
esac

heading "2. Hosts: $hosts (systemd, sshd, apt; the first time an image is built, about a minute)"
echo "They run $description."
TSPLAY_LAB_K3S='' npx tsx test/lab/cli.ts up "$@"

tsplay() {
  printf '\n$ tsplay %s\n' "$*"
  node dist/runner/cli.cjs "$@" ${TSPLAY_DEMO_MIRROR:+-e "k3s_mirror=$mirror"}
}

heading '3. The cluster'
tsplay -i .lab/inventory.yaml cluster.yaml

heading '4. The same again: nothing changes'
tsplay -i .lab/inventory.yaml cluster.yaml

heading '5. Its status'
tsplay status -i .lab/inventory.yaml

heading '6. Both agents have a volume. The pool shrinks, and stays small; the volume of the node that leaves moves'
on() { npx tsx test/lab/cli.ts ssh "$1" "sudo sh -c '$2'"; }
storage=/var/lib/rancher/k3s/storage
if [ "$k3s" = kubeadm ]; then storage=/opt/local-path-provisioner; fi
for number in 1 2; do
  # The lab may lack the image of the provisioner, so the demo writes what that would.
  on "agent-$number" "mkdir -p $storage/pvc-$number && echo written on agent-$number >$storage/pvc-$number/note"
  on server-1 "$kubectl apply -f - <<END
apiVersion: v1
kind: PersistentVolume
metadata:
  name: pvc-$number
  annotations: { pv.kubernetes.io/provisioned-by: rancher.io/local-path }
spec:
  capacity: { storage: 1Gi }
  accessModes: [ReadWriteOnce]
  claimRef: { namespace: default, name: notes-$number }
  local: { path: $storage/pvc-$number }
  nodeAffinity: { required: { nodeSelectorTerms: [matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [agent-$number] }]] } }
END"
done
tsplay scale --pool agent --replicas 1 --yes -i .lab/inventory.yaml
on agent-1 "hostname; cat $storage/pvc-2/note"
tsplay -i .lab/inventory.yaml cluster.yaml

heading '7. A worker is reinstalled: status names the remedy, and the worker returns with the volumes of a backup'
tsplay backup --keep-backups 1 -i .lab/inventory.yaml
for backup in .lab/backups/*/*Z; do :; done
npx tsx test/lab/cli.ts fresh agent-1
tsplay status -i .lab/inventory.yaml
tsplay apply --discard-volumes --yes -i .lab/inventory.yaml
tsplay restore "$backup" --volumes missing -i .lab/inventory.yaml </dev/null
on agent-1 "cat $storage/pvc-*/note"

heading '8. A lab node is reset, and comes back fresh'
tsplay reset agent-1 --rejoin --yes -i .lab/inventory.yaml

heading '9. The nodes, as a server sees them'
npx tsx test/lab/cli.ts ssh server-1 "sudo $kubectl get nodes"

if [ "$k3s" != stand-in ]; then
  heading '10. Pods on every node test the network'
  tsplay verify -i .lab/inventory.yaml
fi

printf '\nThis was %s.\n' "$description"
if [ "$k3s" = stand-in ]; then
  cat <<'END'
It keeps k3s's contract (test/lab/k3s/README.md), but runs no containers. For the real one give a folder of releases,
`npm run demo -- --k3s FOLDER`, or your own hosts in an inventory without airgap_dir: then it is downloaded by k3s_version.
END
fi
cat <<'END'

look inside:   npm run lab -- ssh server-1
               npm run lab -- status
take it back:  node dist/runner/cli.cjs -i .lab/inventory.yaml reset.yaml
take it down:  npm run lab -- down
END
