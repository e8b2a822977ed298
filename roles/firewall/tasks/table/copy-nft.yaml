# k3s bundles a static nft. A package replaces the copy later.
- name: Look for the nft of the distribution
  stat: { path: <%= firewall_programs %>/nft, follow: true, get_checksum: false }
  register: firewall_bundled_nft

- name: Install the nft of the distribution
  copy: { src: <%= firewall_programs %>/nft, dest: /usr/sbin/nft, remote_src: true, mode: '0755', force: false }
  when: firewall_bundled_nft.stat.exists
