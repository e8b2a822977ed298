- name: Look for curl or wget
  inspect: { script: command -v curl || command -v wget || true }
  when: facts.package_manager === 'apt' && /^(https?|ftp):/.test(container_runtime_repository.key ?? '')
  register: container_runtime_downloader

- name: Install curl to download the signing key
  apt: { name: curl, update_cache: true, lock_timeout: <%= cluster_package_lock_timeout %> }
  when: container_runtime_downloader.stdout === ''

- name: Add the apt repository of the runtime
  deb822_repository:
    name: <%= container_runtime_repository.name %>
    uris: <%= container_runtime_repository.url %>
    suites: <%= container_runtime_repository.suites ?? ['/'] %>
    components: <%= container_runtime_repository.components ?? omit %>
    signed_by: <%= container_runtime_repository.key ?? omit %>
  when: facts.package_manager === 'apt'
  register: container_runtime_sources

- name: Update the package index
  apt: { update_cache: true, cache_valid_time: 0, lock_timeout: <%= cluster_package_lock_timeout %> }
  when: container_runtime_sources.changed

- name: Add the dnf repository of the runtime
  yum_repository:
    name: <%= container_runtime_repository.name %>
    description: <%= container_runtime_repository.name %>
    baseurl: <%= container_runtime_repository.url %>
    gpgcheck: <%= (container_runtime_repository.key ?? null) !== null %>
    gpgkey: <%= container_runtime_repository.key ?? omit %>
  when: "['dnf', 'yum'].includes(facts.package_manager)"
