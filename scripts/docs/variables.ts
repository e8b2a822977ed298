import { documentedVariables } from '../../runner/library/role-options.js'

/** The sections of the index. A setting is in the first one whose pattern matches its name. */
const subjects = [
  ['Backups', /backup|snapshot(?!ter)|^(keep|sqlite|with_tls)$/],
  ['Manifests and charts', /manifests$|charts|addons|namespaces|traefik/],
  ['Firewalls', /firewall/],
  [
    'Container runtimes',
    /runtime|container|cgroup_|_packages$(?<!node_prep_packages)|regist(ry|ries)|pause|snapshotter/,
  ],
  ['Hosts', /^(preflight|node_prep|conformance)_/],
  ['Clusters for tests', /^k3s_(docker|rootless)_/],
  [
    'Both distributions',
    /^(cluster_|api_|kubeconfig|airgap_dir|distribution|extra_\w+_envs)|_group$(?<!etcd_group)/,
  ],
  ['kubeadm', /^kubeadm_/],
  ['k3s', /^(k3s|extra|server|agent|systemd)_|^(token|user_kubectl|use_external_database)$/],
  ['Options of single commands', /./],
] as const

/** Renders docs/variables.md, the index of the settings of all roles. */
export function variablesPage(): string {
  const names = [...documentedVariables().keys()].sort()
  const sections = subjects.map((subject) => {
    const listed = names.filter((name) => subjects.find(([, pattern]) => pattern.test(name)) === subject)
    return `## ${subject[0]}\n${listed.map((name) => `\`${name}\``).join(', ')}\n`
  })
  return `# Settings

These are the variables of the shipped roles. Set them in the inventory or with \`-e\`.

- \`tsplay doc SETTING\` prints the meaning, type and default of one, and \`tsplay doc ROLE\` those of a role. \`tsplay doc settings\` summarizes all.
- \`tsplay doc variables\` prints the precedence, which is that of Ansible, and the variables that tsplay sets.
- \`tsplay explain HOST VARIABLE\` shows a value, and where it comes from.

${sections.join('\n')}`
}
