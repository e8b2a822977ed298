# Internal variables: do not set them.
k3s_addons_requested: >-
  <%= [cluster_manifests, k3s_addons_helm ? null : cluster_charts, k3s_traefik_values, cluster_namespaces].some(given => given !== null) %>
# The server to run kubectl on. Prefers one that has answered the survey.
k3s_addons_speaker: <%= kube_api_host ?? kube_api_servers[0] %>

# The manifests, normalized to mappings with file, url or objects.
k3s_addons_sources: <%= kubeExpandDirectories(k3sManifestSources({ cluster_manifests }), k3s_addons_dir, vars.inventory_dir) %>
k3s_addons_invalid_sources: <%= k3sUnclearManifests({ k3s_addons_sources }) %>
k3s_addons_remote: <%= k3s_addons_sources.filter(item => item.url !== undefined && item.state !== 'unmanaged') %>
k3s_addons_checksum_mismatches: >-
  <%= k3sAlteredManifests({ k3s_addons_fetched: vars.k3s_addons_fetched }) %>
# The first directory for relative manifest paths. The second is that of the inventory.
k3s_addons_dir: <%= playbook_dir %>
k3s_addons_texts: >-
  <%= k3sManifestTexts({ k3s_addons_sources, playbook_dir: k3s_addons_dir, inventory_dir, k3s_addons_fetched: vars.k3s_addons_fetched }) %>
# The parsed objects of each manifest.
k3s_addons_manifests: <%= k3sManifests({ k3s_addons_sources, k3s_addons_texts }) %>

k3s_addons_chart_files: <%= kubeChartFiles(cluster_charts, k3s_addons_helm === null, k3s_addons_dir, vars.inventory_dir) %>
k3s_addons_charts: "<%= k3s_addons_helm === null ? k3sCharts({ cluster_charts: k3s_addons_chart_files.charts }) : [] %>"
k3s_addons_traefik: <%= k3sTraefikValues({ k3s_traefik_values }) %>

# With --limit, apply.yaml deletes no object, because the hosts that request it may be outside the limit.
k3s_addons_scope: "<%= kube_applies ? (vars.ansible_limit ? 'nothing' : 'all') : k3s_addons_requested || k3s_addons_prunes ? 'objects' : 'nothing' %>"
k3s_addons_files: "<%= kube_distribution === 'k3s' ? kubeFileNames(hostvars[vars.k3s_manifest_host].extra_manifests) : [] %>"
# The version of the API server when the objects are written.
k3s_addons_release: "<%= k3s_addons_use_helm ? vars.k3s_addons_staying_release ?? vars.k3s_release ?? null : null %>"
k3s_addons_use_helm: <%= kubeHasHelmObjects([...k3s_addons_traefik, ...k3s_addons_charts, ...k3s_addons_manifests]) %>
k3s_addons_staying_release: "<%= kubeChangesNodes(vars.kube_plan, vars.kube_membership) ? null : hostvars[k3s_addons_speaker].k3s_running ?? null %>"
k3s_addons_controller: >-
  <%= kube_distribution === 'k3s' ? k3sHelmController(vars.k3s_helm_controller, vars.k3s_disabled, vars.k3s_server_settings, vars.k3s_release) : k3sHelmController() %>
kube_policy_support: "<%= kube_distribution === 'k3s' ? k3sPolicySupport(hostvars[k3s_addons_speaker].k3s_network_policy, vars.k3s_server_settings) : null %>"

# The archive name follows the etcd releases.
k3s_etcdctl_name: etcd-<%= k3s_etcdctl_version %>-linux-<%= facts.arch %>
k3s_etcdctl_path: <%= kube_paths.bin %>/etcdctl
k3s_etcdctl_source_dir: <%= kubeInventoryPath(k3s_etcdctl_dir ?? '.', playbook_dir, inventory_dir) %>
k3s_etcdctl_tls: <%= kube_data_dir %>/server/tls/etcd

k3s_addons_lacks_controller: <%= k3s_addons_helm === null && (cluster_charts ?? []).length > 0 && !vars.k3s_helm_controller %>
k3s_addons_disabled: "<%= k3s_traefik_values === null ? [] : vars.k3s_disabled ?? [] %>"
k3s_addons_problems:
  - "<%= kubeAddonProblems({ k3s_addons_invalid_sources, k3s_traefik_values, k3s_disabled: k3s_addons_disabled, lacksController: k3s_addons_lacks_controller }) %>"
  - <%= kubeManifestProblems(k3s_addons_sources, k3s_addons_dir, vars.inventory_dir) %>
  - <%= k3s_addons_chart_files.problems %>

# A run that changes the nodes of an existing cluster finishes them before it fails for a download.
kube_defers_failures: <%= kubeChangesNodes(vars.kube_plan, vars.kube_membership) && !kubeCreatesCluster(vars.kube_plan) %>
kube_failed_downloads: <%= kubeFailedDownloads(vars.k3s_addons_fetched, vars.k3s_addons_record.json) %>
