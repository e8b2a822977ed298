#!/bin/sh
# Updates the running firewalld to match its permanent configuration.
# Usage: firewalld.sh reload... | "POLICY add|remove RULE"...
PATH=$PATH:/usr/sbin:/sbin
for change; do
  case $change in
    reload) exec firewall-cmd --reload ;;
  esac
done
for change; do
  policy=${change%% *}
  rest=${change#* }
  firewall-cmd --policy="$policy" "--${rest%% *}-rich-rule=${rest#* }" || exit 1
done
