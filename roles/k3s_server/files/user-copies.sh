#!/bin/sh
# For users' copies of the role k3s_reset from 0.3.0 and earlier: prints the recorded copy of the kubeconfig, and its record.
cd ~/.kube 2>/dev/null && [ -r .tsplay ] || exit 0
for file in config tsplay-k3s.yaml; do
  if [ -f "$file" ] && [ "$(sha256sum <"$file" | cut -d ' ' -f 1)" = "$(cat .tsplay)" ]; then echo "$PWD/$file"; fi
done
echo "$PWD/.tsplay"
