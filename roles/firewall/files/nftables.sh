#!/bin/sh
# Other nftables tables may drop cluster traffic, and an accept in a separate table cannot override that. So this script adds an
# accept-only chain to those tables, and inserts a jump to it at the top of each input and forward base chain.
# Usage: nftables.sh look|set|remove COMMENT FILE RULES. Each line of RULES is "input RULE" or "forward RULE".
# `look` prints the file and the chains that `set` would change.
action=$1 comment=$2 file=$3 rules=$4
PATH=$PATH:/usr/sbin:/sbin
LC_ALL=C
export LC_ALL
chain_prefix=tsplay-k3s

# Prints "FAMILY TABLE CHAIN HOOK" for each filter chain, except those managed by ufw, firewalld, Docker or kube-proxy.
list_filter_chains() {
  nft list chains | sed -n '
    s/^table \([a-z0-9]*\) \([^ ]*\) {$/\1 \2/;t keep
    s/^[[:space:]]*chain \([^ ]*\) {$/\1/;t add
    s/^[[:space:]]*type filter hook \(input\|forward\) .*/\1/;t say
    b
    :keep
    h;b
    :add
    x;s/^\([^ ]* [^ ]*\).*/\1/;G;s/\n/ /;h;b
    :say
    G;s/^\([a-z]*\)\n\(.*\)/\2 \1/p' | while read -r family table chain hook; do
    case "$family $table $chain" in
      inet\ * | ip\ * | ip6\ *) ;;
      *) continue ;;
    esac
    case "$table $chain" in
      firewalld\ * | kube-proxy\ * | flannel* | tsplay* | *\ INPUT | *\ FORWARD) continue ;;
    esac
    echo "$family $table $chain $hook"
  done
}

# Prints the rules for hook $2 that are valid in address family $1.
rules_for() {
  printf '%s\n' "$rules" | sed -n "s/^$2 //p" | case $1 in
    ip) grep -v '^ip6 ' ;;
    ip6) grep -v '^ip ' ;;
    *) cat ;;
  esac
}

# Prints the file that is loaded at boot. It declares each table and chain, so it still loads if they have been removed.
render_ruleset() {
  echo '# Kept by tsplay from the inventory: what other tables let through for k3s.'
  list_filter_chains | while read -r family table chain hook; do
    accept_chain=$chain_prefix-$hook
    echo "add table $family $table"
    echo "add chain $family $table $chain"
    echo "add chain $family $table $accept_chain"
    echo "flush chain $family $table $accept_chain"
    rules_for "$family" "$hook" | sed "s|.*|add rule $family $table $accept_chain & comment \"$comment\"|"
    echo "insert rule $family $table $chain jump $accept_chain comment \"$comment\""
  done
}

# Prints the chains with a missing jump or rule. nft reformats rules, so they are only counted here; the file has their text.
outdated_chains() {
  list_filter_chains | while read -r family table chain hook; do
    accept_chain=$chain_prefix-$hook
    jump_count=$(nft list chain "$family" "$table" "$chain" | grep -c "jump $accept_chain ")
    first_rule=$(nft list chain "$family" "$table" "$chain" | sed '/type filter/,$!d' | sed -n 2p)
    rule_count=$(nft list chain "$family" "$table" "$accept_chain" 2>/dev/null | grep -c "comment \"$comment\"")
    expected_count=$(rules_for "$family" "$hook" | grep -c .)
    case $first_rule in *"jump $accept_chain "*) ;; *) jump_count=0 ;; esac
    if [ "$jump_count" != 1 ] || [ "$rule_count" != "$expected_count" ]; then echo "$family $table $chain"; fi
  done
}

# Prints the commands that delete the jumps added by this script.
delete_jump_commands() {
  list_filter_chains | while read -r family table chain hook; do
    nft -a list chain "$family" "$table" "$chain" |
      sed -n "s/.*jump $chain_prefix-$hook .*# handle \([0-9]*\)\$/delete rule $family $table $chain handle \1/p"
  done
}

delete_chain_commands() {
  list_filter_chains | while read -r family table _ hook; do
    if nft list chain "$family" "$table" "$chain_prefix-$hook" >/dev/null 2>&1; then
      echo "flush chain $family $table $chain_prefix-$hook"
      echo "delete chain $family $table $chain_prefix-$hook"
    fi
  done
}

case $action in
  look)
    filter_chains=$(list_filter_chains)
    if [ -z "$filter_chains" ]; then
      if [ -e "$file" ]; then echo "$file"; fi
      exit 0
    fi
    if [ "$(render_ruleset)" != "$(cat "$file" 2>/dev/null)" ]; then echo "$file"; fi
    outdated_chains
    ;;
  set)
    umask 022
    mkdir -p -- "${file%/*}" || exit 1
    if [ -z "$(list_filter_chains)" ]; then
      rm -f -- "$file"
      exit
    fi
    temp=$(mktemp "${file%/*}/.tsplay.XXXXXX") || exit 1
    trap 'rm -f -- "$temp"' EXIT
    render_ruleset >"$temp" || exit 1
    { delete_jump_commands; cat "$temp"; } | nft -f - || exit 1
    chmod 644 "$temp" && mv -f -- "$temp" "$file"
    ;;
  remove)
    { delete_jump_commands; delete_chain_commands; } | nft -f - || exit 1
    rm -f -- "$file"
    ;;
esac
