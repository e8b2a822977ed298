- include_tasks: copy-nft.yaml
  when: facts.firewall.nftables === 'absent' && Boolean(vars.airgap_dir) && kube_installed.role !== null

# Only a setting of the user can stop the run. A host may lack the package, or its kernel a part of nftables.
- name: Install nft
  package: { name: nftables, update_cache: true, lock_timeout: <%= cluster_package_lock_timeout %> }
  when: facts.firewall.nftables === 'absent' && (firewall_required.length > 0 || !vars.airgap_dir) && !vars.firewall_bundled_nft?.stat.exists
  failed_when: firewall_required.length > 0 && firewall_package.failed
  register: firewall_package
